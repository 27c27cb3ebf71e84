/** The JSON Schema of a program's behaviour: the members `apps` and `programs` of a scenario. */
import type { AppModel } from '../../kubelet/runtime/app.ts'
import type { CommandModel } from '../../kubelet/runtime/execution.ts'
import { SIGNALS } from '../../kubelet/runtime/signals.ts'
import type { ReviewModel } from '../../objects/admission/reviews.ts'
import { shape } from './shape.ts'

export const text = { type: 'string', minLength: 1 } as const
export const micros = { type: 'integer', minimum: 0, maximum: Number.MAX_SAFE_INTEGER } as const
const bytes = micros
const exitCode = { type: 'integer', minimum: 0, maximum: 255 } as const
const ports = { type: 'array', items: { type: 'integer', minimum: 1, maximum: 65_535 } } as const
const REACTIONS = ['drain', 'lame-duck', 'exit', 'ignore']
const count = { type: 'integer', minimum: 0, maximum: 100_000_000 } as const

/** Behaviour of a program. `docs/scenarios.md` and `docs/scenarios/nodes.md` have the same with its defaults. */
export const program = shape<Partial<AppModel>>({
  'startMicros?': {
    ...micros,
    description: 'From the start of the container until it listens. Default: 300 to 800 ms.',
  },
  'readyMicros?': {
    ...micros,
    description: 'From the start until its health endpoint returns ok. Default: as soon as it listens.',
  },
  'onTerm?': {
    enum: REACTIONS,
    description:
      'drain: closes its ports and finishes open requests. lame-duck: serves on for drainMicros, then closes. exit: ends at once. ignore: runs until KILL. Default: drain.',
  },
  'stopSignal?': { enum: Object.keys(SIGNALS), description: 'STOPSIGNAL of the image. Default: SIGTERM.' },
  'onSignals?': {
    type: 'object',
    additionalProperties: false,
    properties: Object.fromEntries(Object.keys(SIGNALS).map((name) => [name, { enum: [...REACTIONS, 'no-handler'] }])),
    description: "Reaction by signal. Default: onTerm for TERM and the image's signal, no-handler for others.",
  },
  'firstProcess?': {
    enum: ['program', 'shell', 'init'],
    description: 'A shell keeps signals from the program, an init passes them on; both reap orphans.',
  },
  'drainMicros?': { ...micros, description: 'The longest drain. Default: 5 s, or as long as the longest request.' },
  'shutdownMicros?': { ...micros, description: 'From the end of the drain to the exit. Default: 50 ms.' },
  'termExitCode?': { ...exitCode, description: 'Exit code after TERM. Default: 0; 143 for exit.' },
  'exitAfterMicros?': {
    ...micros,
    description: 'The program ends by itself after this time. Default: it runs until stopped.',
  },
  'exitCode?': { ...exitCode, description: 'Exit code of a program that ends by itself. Default: 0.' },
  'answersErrors?': {
    type: 'boolean',
    description: 'Each request gets an error, although probes succeed. Default: false.',
  },
  'servePorts?': { ...ports, description: 'TCP ports. Default: those that the container declares or probes.' },
  'serveUdpPorts?': { ...ports, description: 'UDP ports. Default: those that the container declares.' },
  'requestMicros?': { ...micros, description: 'Time of a request. Default: 20 ms.' },
  'cpuPerRequestMicros?': {
    ...micros,
    description: 'CPU time of a request; counts in clusters with an autoscaler. Default: 10 ms.',
  },
  'idleCpuMilli?': {
    type: 'number',
    minimum: 0,
    description: 'CPU without requests, in thousandths of a core. Default: 2.',
  },
  'memoryBytes?': {
    ...bytes,
    description: 'Memory once it is ready; counts with nodeMemory. Default: half of what its container requests.',
  },
  'memoryPerRequestBytes?': { ...bytes, description: 'More memory for each open request. Default: none.' },
  'memoryPerMinuteBytes?': { ...bytes, description: 'More memory with every minute: a leak. Default: none.' },
  'workers?': {
    ...{ type: 'integer', minimum: 0, maximum: 1_000 },
    description: 'Processes that serve its requests. With cgroups 1, the kernel kills one of them, not the container.',
  },
  'diskBytes?': { ...bytes, description: 'Files written at its start; counts with nodeDisk. Default: none.' },
  'diskPerMinuteBytes?': { ...bytes, description: 'More files with every minute. Default: none.' },
  'writesTo?': { ...text, description: "The volume that gets those files. Default: the container's file system." },
  'logPerMinuteBytes?': { ...bytes, description: 'The growth of its log. Default: none.' },
  'processes?': { ...count, minimum: 1, description: 'Processes and threads; counts with nodePids. Default: 1.' },
  'orphansPerMinute?': { ...count, description: 'Processes that end after their parent. Default: none.' },
  'reapsOrphans?': { type: 'boolean', description: 'It reaps orphans as the first process. Default: false.' },
  'zombiesPerMinute?': { ...count, description: 'Its own children that it never waits for. Default: none.' },
  'forksPerRequest?': { type: 'boolean', description: 'Requests fail without a free process id. Default: false.' },
  'dependsOn?': {
    ...{ type: 'array', items: text },
    description: 'Services (namespace/service) that it calls for each request and probe.',
  },
  'livenessAsksDependencies?': {
    type: 'boolean',
    description:
      'Whether liveness and startup probes call them too. Default: only if they share path and port with the readiness probe.',
  },
  'hasShell?': {
    type: 'boolean',
    description: 'false: hooks and probes that run a shell or tools such as sleep fail. Default: true.',
  },
  'healthWhileDraining?': {
    enum: ['ok', 'fail'],
    description: 'Result of the health endpoint after TERM. Default: ok.',
  },
  'imageBytes?': {
    ...micros,
    description: 'Size of the image, in apps. The scheduler prefers nodes that have large images.',
  },
  'preStopMicros?': { ...micros, description: 'Length of the preStop hook, whatever its handler is.' },
  'log?': { type: 'string', description: 'Printed at its start: kubectl logs. Default: all is well.' },
  'commands?': {
    type: 'object',
    additionalProperties: shape<CommandModel>({
      'prints?': { type: 'string', description: 'Default: nothing.' },
      'exitCode?': { ...exitCode, description: 'Default: 0.' },
    }),
    description: 'Commands for kubectl exec, by their words: what they print, and their exit code.',
  },
  'reviews?': {
    type: 'array',
    items: shape<ReviewModel>({
      'path?': { type: 'string', description: 'For requests to this path only. Default: to any.' },
      'when?': { type: 'string', description: 'An expression in CEL, as in matchConditions. Default: always.' },
      'refuse?': { type: 'string', description: 'Refuses the request with this message.' },
      'warn?': { type: 'string', description: 'Warns the client.' },
      'outside?': {
        type: 'boolean',
        description: 'The program runs outside of the simulation: an operator under test.',
      },
      'patch?': { type: 'array', items: { type: 'object' }, description: 'Steps of a JSON patch for the object.' },
    }),
    description: 'What it does as an admission webhook. Default: it allows everything.',
  },
  'responseBody?': { type: 'string', description: 'The body of its HTTP responses. Default: all is well.' },
})
