import { isDeepStrictEqual } from 'node:util'
import type { Data } from '../dice.js'
import type { ModuleCase } from './case.js'
import { exclusionOf } from './exclusions.js'
import type { State } from './host.js'
import type { TaskResult } from './programs.js'

export interface Step extends TaskResult {
  readonly state: State
}

const phases = ['start', 'check', 'first', 'second'] as const

export interface Difference {
  readonly phase: (typeof phases)[number]
  readonly kind: 'status' | 'state' | 'result'
  /** The path of a file, `inspect`, or the name of a result field. */
  readonly key: string
  readonly ansible: unknown
  readonly tsplay: unknown
}

/** A difference, with all that an exclusion may need to recognize it. */
export interface Finding extends Difference {
  readonly module: string
  readonly args: Data
  readonly before: State
  readonly expected: Step
  readonly actual: Step
  /** The steps of the first real run. */
  readonly real: { readonly expected: Step; readonly actual: Step }
}

export interface Comparison {
  readonly one: ModuleCase
  /** The differences that no exclusion explains. */
  readonly findings: readonly Finding[]
  readonly exclusions: readonly string[]
  /** Whether tsplay has warned that it reaches in one run the state for which Ansible needs two. */
  readonly isAhead: boolean
  /** The status of Ansible's first run. */
  readonly status: string
}

/** Compares the steps of a case. It stops after a step that leaves the hosts in different states. */
export function compare(one: ModuleCase, ansible: readonly Step[], tsplay: readonly Step[]): Comparison {
  const all: Finding[] = []
  const isAhead =
    String(tsplay[2]!.fields.warnings).includes('only in a second run') &&
    [tsplay[2]!, tsplay[3]!].every(({ state }) => isDeepStrictEqual(state, ansible[3]!.state))
  for (const [at, phase] of phases.slice(0, isAhead ? 2 : undefined).entries()) {
    const [expected, actual] = [ansible[at]!, tsplay[at]!]
    const before = tsplay[Math.max(at - 1, 0)]!.state
    const context = {
      phase,
      module: one.subject.module,
      args: one.args,
      before,
      expected,
      actual,
      real: { expected: ansible[2]!, actual: tsplay[2]! },
    }
    all.push(...differencesOf(one, before, expected, actual).map((each) => ({ ...each, ...context })))
    if (!isDeepStrictEqual(expected.state, actual.state)) break
  }
  const names = all.map(exclusionOf)
  return {
    one,
    isAhead,
    findings: all.filter((_, at) => names[at] === undefined),
    exclusions: [...new Set(names.filter((name) => name !== undefined))],
    status: ansible[2]!.status,
  }
}

function differencesOf(
  { subject }: ModuleCase,
  before: State,
  expected: Step,
  actual: Step,
): Omit<Difference, 'phase'>[] {
  const differing = (kind: Difference['kind'], keys: readonly string[], left: Data, right: Data) =>
    keys.flatMap((key) =>
      isDeepStrictEqual(left[key], right[key]) ? [] : [{ kind, key, ansible: left[key], tsplay: right[key] }],
    )
  const status = differing('status', ['status'], { ...expected }, { ...actual })
  const hasFailed = actual.status === 'failed'
  // A task that fails without a change is right, whatever Ansible had done before it failed.
  if (hasFailed && isDeepStrictEqual(before, actual.state)) return status
  const paths = Object.keys({ ...expected.state, ...actual.state })
  const state = differing('state', paths, expected.state, actual.state)
  if (status.length > 0 || state.length > 0 || hasFailed) return [...status, ...state]
  const [left, right] = [fieldsOf(expected), fieldsOf(actual)]
  return differing(
    'result',
    subject.results.split(' ').filter((key) => key in left),
    left,
    right,
  )
}

/** Returns the result as JSON has it, with the fields of `stat` at the top, and the files of `find` as sorted paths. */
function fieldsOf({ fields }: Step): Data {
  const { stat, files, ...others } = JSON.parse(JSON.stringify(fields))
  return {
    ...others,
    ...stat,
    ...(files && {
      files: files
        .map((file: Data) => file.path ?? file)
        .filter(Boolean)
        .sort(),
    }),
  }
}
