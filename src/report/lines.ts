/**
 * The JSON Schema of the lines that `--json` prints, as data. `fixtures/lines.schema.json` is this value written out, for
 * programs that read the lines. Members and types of lines are only ever added, so the schema allows unknown ones.
 */
const text = { type: 'string' }
const count = { type: 'integer', minimum: 0 }
const micros = { type: 'integer', minimum: 0, description: 'microseconds' }
const number = { type: 'number', minimum: 0 }
const flag = { type: 'boolean' }
const texts = { type: 'array', items: text }
const verdict = { enum: ['passed', 'failed', 'vacuous', 'diverged', 'exhausted', 'error'] }

function shape(properties: Readonly<Record<string, unknown>>, optional: readonly string[] = []) {
  return {
    type: 'object',
    required: Object.keys(properties).filter((key) => !optional.includes(key)),
    properties,
  }
}

const violation = shape(
  { property: text, subject: text, message: text, about: texts, shape: text, atMicros: micros, saw: text, details: {} },
  ['about', 'saw', 'details'],
)
const error = shape({ message: text, property: text }, ['property'])
const fault = shape({
  fault: text,
  kind: text,
  injected: flag,
  bit: flag,
  evidence: { type: 'array', items: shape({ what: text, count }) },
})

const item = shape({ list: { enum: ['faults', 'workload'] }, id: text, kind: text, atMicros: micros })

const estimate = {
  ...shape({ value: number, low: number, high: number }),
  description: 'with its interval of 95 %',
}
const coverage = shape({
  ...{ trials: count, features: count, once: count, twice: count, loneTrials: count, lonePairs: count },
  ...{ chanceOfNews: estimate, newFeaturesExpected: number, featuresThereAre: estimate },
  curve: { type: 'array', items: shape({ trials: count, features: count }) },
  ways: shape({ features: count, chanceOfNews: estimate }),
  phases: texts,
  faultsByPhase: { type: 'array', items: shape({ kind: text, phase: text, injected: count, bit: count }) },
  matrix: { type: 'array', items: shape({ kind: text, component: text, phase: text, injected: count, bit: count }) },
  holes: { type: 'array', items: shape({ kind: text, component: text, phases: texts }) },
})

/** For each type of line: its title, its members, and which of them are optional. */
const LINES: Readonly<
  Record<
    string,
    {
      readonly title: string
      readonly members: Readonly<Record<string, unknown>>
      readonly optional?: readonly string[]
    }
  >
> = {
  trial: {
    title: 'One trial (run, fuzz, check, hunt, replay). "trial" is its id, or corpus/ and the name of an entry.',
    members: {
      ...{
        trial: text,
        scenario: text,
        verdict,
        traceHash: text,
        virtualMicros: micros,
        wallMicros: micros,
        steps: count,
      },
      ...{ signature: text, violation, error, faults: { type: 'array', items: fault } },
      accepted: { type: 'array', items: violation },
      notes: { type: 'array', items: violation },
    },
    optional: ['wallMicros', 'signature', 'violation', 'error', 'accepted', 'notes'],
  },
  summary: {
    title: 'The end of a campaign.',
    members: {
      ...{ trials: count, virtualMicros: micros, wallMicros: micros, steps: count },
      verdicts: shape(Object.fromEntries(verdict.enum.map((name) => [name, count]))),
      faults: { type: 'array', items: shape({ kind: text, injected: count, bit: count }) },
      reached: { type: 'array', items: shape({ property: text, trials: count }) },
      ...{ neverReached: texts, sometimesSeen: texts, sometimesNeverSeen: texts },
      neverMet: { type: 'array', items: shape({ property: text, triggers: texts }) },
      vacuousSuites: { type: 'array', items: shape({ suite: text, properties: texts }) },
      failures: {
        type: 'array',
        items: shape({ signature: text, count, trial: text, scenario: text, message: text }, ['message']),
      },
      properties: {
        type: 'array',
        items: shape({ property: text, checked: count, held: count, reached: count, failed: count, accepted: count }),
      },
      notes: { type: 'array', items: shape({ property: text, trial: text, message: text, count }) },
      coverage,
    },
    optional: ['properties', 'notes', 'coverage'],
  },
  coverage: {
    title: 'The joint coverage of several campaigns (coverage). "without" counts trials that left no footprint.',
    members: {
      ...{ campaigns: count, trials: count, without: count, coverage },
      faults: { type: 'array', items: shape({ kind: text, injected: count, bit: count }) },
    },
  },
  finding: {
    title: 'A failure that was shrunk and kept. "trial" names the shrunk scenario.',
    members: {
      ...{ signature: text, count, trial: text, scenario: text, traceHash: text, faults: count, steps: count },
      ...{ executions: count, file: text, test: text, replay: text },
      violation,
      story: { type: 'array', items: shape({ atMicros: micros, text }) },
      why: {
        ...text,
        description: 'the faults and steps that the failure needs, in a sentence; only for small scenarios',
      },
      unstable: { ...text, description: 'a remark that the failure did not occur in a second run' },
    },
    optional: ['violation', 'why', 'unstable'],
  },
  explanation: {
    title: 'Why a scenario fails (explain). Where it does not fail there are only "verdict" and "scenario".',
    members: {
      ...{ verdict, scenario: text, signature: text, violation, error },
      needed: { type: 'array', items: shape({ item, passesWithout: flag, failsAlone: flag }) },
      unneeded: { type: 'array', items: item },
      subsets: shape({ tried: count, failing: count, exhaustive: flag }),
      minimal: { type: 'object', description: 'the scenario with only the faults and steps that the failure needs' },
      chain: {
        type: 'array',
        items: shape({
          atMicros: micros,
          text,
          reason: { enum: ['needed', 'so', 'only-here', 'about-it', 'violation'] },
        }),
      },
      certainty: shape(
        {
          points: { type: 'array', items: shape({ atMicros: micros, failing: count, branches: count }) },
          certainFromMicros: micros,
          withinMicros: micros,
        },
        ['certainFromMicros'],
      ),
      neighbour: shape({ item, field: text, from: micros, to: micros, scenario: { type: 'object' } }, [
        'field',
        'from',
        'to',
      ]),
      differences: shape({
        ...{ atMicros: micros, failing: text, passing: text },
        onlyFailing: { type: 'array', items: shape({ atMicros: micros, text }) },
        onlyPassing: { type: 'array', items: shape({ atMicros: micros, text }) },
      }),
      executions: count,
    },
    optional: [
      ...['verdict', 'scenario', 'signature', 'violation', 'error', 'needed', 'unneeded', 'subsets', 'minimal'],
      ...['chain', 'certainty', 'neighbour', 'differences', 'executions'],
    ],
  },
  complaint: {
    title: 'A problem of a manifest (check).',
    members: {
      ...{ severity: text, file: text, line: count, column: count, what: text, mend: text, field: text },
    },
    optional: ['mend', 'field'],
  },
  advice: {
    title: 'The preStop hook that would have been enough (check).',
    members: { seconds: count, trials: count },
  },
  strategy: {
    title: 'The lanes of a strategy and their results (fuzz --strategy portfolio).',
    members: { strategy: text, lanes: count, features: count, failures: count, events: count },
  },
  occasion: {
    title: 'An occasion in which manifests were tried, such as a rollout or a drain (check).',
    members: {
      ...{ id: text, title: text, verdict: { enum: ['passed', 'failed', 'not tested'] }, remark: text },
      ...{ trials: count, requests: count, lost: count, silenceMicros: micros },
    },
    optional: ['remark'],
  },
  upgrade: {
    title: 'The changes that an upgrade of the cluster brings for manifests (check --kubernetes 1.34..1.37).',
    members: {
      ...{ subject: text, from: text, to: text },
      changes: {
        type: 'array',
        items: {
          type: 'object',
          required: ['kind', 'what'],
          properties: {
            kind: { enum: ['refused', 'taken', 'verdict', 'new finding', 'gone finding'] },
            ...{ what: text, mend: text, file: text, line: count, before: text, after: text },
          },
        },
      },
    },
  },
  answer: {
    title: 'The whole answer of check, its last line. "fix.first" has commands to run before the fix is applied.',
    members: {
      verdict: { enum: ['passed', 'failed', 'refused', 'error', 'interrupted'] },
      status: count,
      mistakes: { type: 'array', items: shape({ place: text, what: text, fix: text }, ['fix']) },
      findings: {
        type: 'array',
        items: shape(
          {
            ...{ id: text, place: text, object: text, also: texts, what: text, reason: text },
            ...{ fix: shape({ what: text, first: texts, diff: texts, trials: count }, ['first']), advice: text },
          },
          ['also', 'fix', 'advice'],
        ),
      },
      ...{ accepted: count, assumed: texts, notTested: texts },
    },
  },
  invariant: {
    title: 'The verdict on an own invariant, with the runs that judged, reached and violated it (check, operator).',
    members: {
      id: text,
      claim: text,
      verdict: { enum: ['held', 'violated', 'not reached', 'error'] },
      runs: count,
      reached: count,
      violated: count,
      remark: text,
    },
    optional: ['remark'],
  },
  margin: { title: 'A margin of the manifests (check).', members: { object: text, text } },
  catalogue: {
    title: 'The explanation of a finding of check (explain).',
    members: { id: text, title: text, why: text, whatToDo: text, example: text },
    optional: ['example'],
  },
  hunt: { title: 'A historical bug (hunt).', members: { defect: text, seeds: count, caught: { type: 'array' } } },
  event: { title: 'An event of a run (replay --trace).', members: { event: text } },
  object: { title: 'An object of the cluster (replay --at).', members: { object: { type: 'object' } } },
  moment: {
    title: 'What concerns an object (replay --about). "by" is a process or user, empty if nobody did it.',
    members: { atMicros: micros, by: text, text },
  },
  entry: {
    title: 'An entry of a corpus (corpus list).',
    members: {
      ...{ id: text, file: text, scenario: text, faults: count, steps: count, verdict, signature: text, message: text },
      ...{ cause: text, trial: text, shrunk: flag, failed: count, of: count, tells: text },
    },
    optional: ['verdict', 'signature', 'message', 'cause', 'trial', 'shrunk', 'failed', 'of', 'tells'],
  },
  merged: { title: 'An entry that was taken over (corpus merge).', members: { id: text, file: text, from: text } },
  merge: {
    title: 'The end of a merge.',
    members: { into: text, read: count, new: count, known: count, larger: count, damaged: count },
  },
  prune: {
    title: 'The result for an entry (corpus prune).',
    members: { id: text, file: text, verb: { enum: ['stays', 'would go', 'gone'] }, because: text, but: text },
    optional: ['because', 'but'],
  },
  told: { title: 'An entry that was explained (corpus tell).', members: { id: text, file: text, tells: text } },
  group: {
    title: 'Failures with one cause (triage). "quietTrials": so many without it, and "fixed" holds at 95 %.',
    members: {
      ...{ group: text, signature: text, cause: text, failed: count, of: count, quietTrials: count, first: text },
      ...{ examples: count, best: text, shrunk: flag, faults: count, steps: count, message: text, tells: text },
    },
    optional: ['cause', 'of', 'quietTrials', 'first', 'message', 'tells'],
  },
  judged: {
    title: 'A commit that was tried (bisect).',
    members: { commit: text, judgement: { enum: ['passes', 'fails', 'skipped'] }, because: text },
    optional: ['because'],
  },
  bisect: {
    title: 'The first commit at which a scenario fails; several where those between could not be judged (bisect).',
    members: { commits: texts, tried: count },
  },
  bottleneck: {
    title:
      'A bottleneck of a large cluster (run large). "narrow" and "cured" are microseconds or shares; missing: never.',
    members: { id: text, nodes: count, title: text, cure: text, measure: text, narrow: number, cured: number },
    optional: ['narrow', 'cured'],
  },
}

export const LINES_SCHEMA = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  title: 'A line that seatrial prints with --json',
  type: 'object',
  required: ['type'],
  anyOf: [
    ...Object.entries(LINES).map(([type, { title, members, optional }]) => ({
      title,
      ...shape({ type: { const: type }, ...members }, optional),
    })),
    { title: 'A line of another type.', properties: { type: { ...text, not: { enum: Object.keys(LINES) } } } },
  ],
} as const
