/**
 * Runs scripts over an ApiClient: one Task a script, advanced by responses and timers. A script runs at once up to its first
 * wait. A killed task is dropped where it waits, as kill -9 would: what it has sent may still take effect, its `finally`
 * blocks do not run.
 */
import { invariant, never } from '../kernel/invariant.ts'
import type { Out, TimerTarget } from '../kernel/machine.ts'
import { addressOf, type Rand } from '../kernel/random.ts'
import type { Micros } from '../kernel/time.ts'
import type { ApiResponse } from '../objects/index.ts'
import type { ApiClient, ReplyReceiver } from './api-client.ts'
import { type Processing, SYNC_MICROS } from './long-tail.ts'
import { type Op, type Script, ScriptError } from './script.ts'

/** Called once, when the script has returned or thrown a ScriptError; not for a killed one. */
export type ScriptDone<T> = (result: T | ScriptError, out: Out) => void

/** One running script. */
export class Task<T = unknown> implements ReplyReceiver, TimerTarget {
  readonly controller: string | undefined
  readonly #client: ApiClient
  #script: Script<T> | undefined
  #done: ScriptDone<T> | undefined
  #awaited = 0
  #answers: ApiResponse[] | undefined
  #step = 0
  /** The work before the first request; 0 once it is done. */
  #workMicros: Micros
  /** The first request, during that work. */
  #first: Op | undefined

  constructor(
    client: ApiClient,
    script: Script<T>,
    done: ScriptDone<T> | undefined,
    workMicros: Micros = 0,
    controller?: string,
  ) {
    this.controller = controller
    this.#client = client
    this.#script = script
    this.#done = done
    this.#workMicros = workMicros
  }

  /** False once the script has ended or was killed. */
  get alive(): boolean {
    return this.#script !== undefined
  }

  /** Drops the script where it waits. */
  kill(): void {
    this.#script = undefined
    this.#done = undefined
    this.#answers = undefined
  }

  onReply(tag: number, response: ApiResponse, out: Out): void {
    if (this.#script === undefined) return
    const answers = this.#answers
    if (answers === undefined) {
      this.advance(response, out)
      return
    }
    answers[tag] = response
    this.#awaited--
    if (this.#awaited > 0) return
    this.#answers = undefined
    this.advance(answers, out)
  }

  onTimer(_kind: number, step: number, out: Out): void {
    if (this.#script === undefined) return
    if (step !== this.#step)
      invariant(false, 'client: a script wakes from the sleep it is in', { step, at: this.#step })
    const first = this.#first
    this.#first = undefined
    if (first === undefined) this.advance(undefined, out)
    else this.#perform(first, out)
  }

  /** Resumes the script. `input` is the result of what it waited for. */
  advance(input: unknown, out: Out): void {
    const script = this.#script as Script<T>
    this.#step++
    let next: ReturnType<Script<T>['next']>
    try {
      next = script.next(input)
    } catch (error) {
      if (!(error instanceof ScriptError)) throw error
      this.#end(error, out)
      return
    }
    if (next.done) {
      this.#end(next.value, out)
      return
    }
    const op = next.value
    if (this.#workMicros > 0 && op.op !== 'sleep') {
      this.#first = op
      out.after(this.#workMicros, this, 0, this.#step)
      this.#workMicros = 0
    } else this.#perform(op, out)
  }

  #perform(op: Op, out: Out): void {
    switch (op.op) {
      case 'call':
        this.#client.call(op.request, this, 0, out)
        return
      case 'sleep':
        out.after(op.micros, this, 0, this.#step)
        return
      case 'all':
        invariant(op.requests.length > 0, 'client: all waits for at least one request')
        this.#awaited = op.requests.length
        this.#answers = new Array(op.requests.length)
        op.requests.forEach((request, index) => {
          this.#client.call(request, this, index, out)
        })
        return
      default:
        never(op)
    }
  }

  #end(result: T | ScriptError, out: Out): void {
    const done = this.#done
    this.kill()
    done?.(result, out)
  }
}

export class ScriptRunner {
  readonly #client: ApiClient
  /** Only where processing takes time. */
  readonly #workDraws: Rand | undefined
  readonly #address: number
  readonly #controller: string | undefined
  #scripts = 0

  /** `timed`: a script works for a while before it sends its first request. `controller` signs the requests. */
  constructor(client: ApiClient, processing: Processing = 'instant', controller?: string) {
    this.#controller = controller
    this.#client = client
    this.#workDraws = processing === 'timed' ? client.streams.get('client/sync-work') : undefined
    this.#address = addressOf(client.name)
  }

  /** Starts a script. `done` may be called before this returns, when the script waits for nothing. */
  spawn<T>(script: Script<T>, done: ScriptDone<T> | undefined, out: Out): Task<T> {
    const work =
      this.#workDraws === undefined ? 0 : SYNC_MICROS.at(this.#workDraws, out.now, this.#address, ++this.#scripts)
    const task = new Task(this.#client, script, done, work, this.#controller)
    task.advance(undefined, out)
    return task
  }

  /** Drops a task where it waits. Does nothing when the task has ended. */
  kill<T>(task: Task<T>): void {
    task.kill()
  }
}
