import type { Outline } from '../../modules/control/outline.js'
import { groupBy } from '../../report/group-by.js'
import type { Finding } from './findings.js'

export type PlannedChange = Outline['changes'][number]

/** Everything that a run would do: the outline of its playbook, and the changes that the outline does not cover. */
export interface CompletePlan extends Pick<Outline, 'changes' | 'steps' | 'warnings' | 'risks'> {
  /** The changes that a step stands for, by the name under which they are counted. */
  readonly counted: ReadonlyMap<string, readonly PlannedChange[]>
  /** The messages of tasks. */
  readonly notes: readonly Pick<PlannedChange, 'text' | 'hosts'>[]
}

export const emptyOutline: Outline = { changes: [], steps: [], warnings: [], risks: [], covers: [] }

/** Gives equal findings of several hosts one line. */
const merged = (findings: readonly Finding[]): PlannedChange[] =>
  [...groupBy(findings, ({ change, text }) => `${change?.mark} ${text}`).values()].map((same) => ({
    mark: same[0]!.change?.mark ?? '?',
    text: same[0]!.text,
    hosts: [...new Set(same.map(({ target }) => target))].sort(),
    details: [],
  }))

export function completePlan({ covers, ...outline }: Outline, findings: readonly Finding[]): CompletePlan {
  const rules = covers.map(({ pattern, hosts, counted_as: name }) => ({
    pattern: new RegExp(pattern),
    hosts: hosts && new Set(hosts),
    name,
  }))
  const byRule = groupBy(findings, ({ key, host, change }) =>
    rules.find(
      ({ pattern, hosts, name }) =>
        (hosts?.has(host) ?? true) && (name === undefined || change?.isShipped) && pattern.test(key),
    ),
  )
  const listed = byRule.get(undefined) ?? []
  const counted = new Map<string, PlannedChange[]>()
  for (const [rule, covered] of byRule)
    if (rule?.name !== undefined)
      counted.set(rule.name, [...(counted.get(rule.name) ?? []), ...merged(covered)])
  const isNew = ({ text }: Finding): boolean =>
    !outline.warnings.includes(text) && !outline.risks.includes(text)
  return {
    ...outline,
    changes: [
      ...outline.changes.map((change) => ({ ...change, hosts: change.hosts.toSorted() })),
      ...merged(listed.filter(({ change }) => change)),
    ],
    counted,
    notes: merged(listed.filter((finding) => !finding.change && isNew(finding))),
  }
}

export const allChanges = ({ changes, counted }: CompletePlan): PlannedChange[] => [
  ...changes,
  ...[...counted.values()].flat(),
]
