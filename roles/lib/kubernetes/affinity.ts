import type { Requirement, Term } from './api/kinds.js'

interface Labelled {
  readonly name: string
  readonly labels: Readonly<Record<string, string>>
}

function meets({ operator, values = [] }: Requirement, value: string | undefined): boolean {
  if (operator === 'DoesNotExist') return value === undefined
  if (operator === 'NotIn') return value === undefined || !values.includes(value)
  if (value === undefined) return false
  if (operator === 'Gt') return Number(value) > Number(values[0])
  if (operator === 'Lt') return Number(value) < Number(values[0])
  return operator === 'Exists' || values.includes(value)
}

const requirementsOf = ({ matchExpressions = [], matchFields = [] }: Term) => [
  ...matchExpressions,
  ...matchFields,
]

/** Whether a node meets a node affinity. An empty term matches no node. */
export const meetsAffinity = (terms: readonly Term[], { name, labels }: Labelled): boolean =>
  terms.some(
    (term) =>
      requirementsOf(term).length > 0 &&
      (term.matchExpressions ?? []).every((each) => meets(each, labels[each.key])) &&
      (term.matchFields ?? []).every((each) => meets(each, name)),
  )

const isTopology = ({ key }: Requirement): boolean => /(^|[/.-])(zone|region|location)$/.test(key)

/** Cloud disks can also ask for a kind of machine. Any other key may identify a node. */
const isMachineKind = ({ key }: Requirement): boolean =>
  /^(instance\.hetzner\.cloud\/provided-by$|disk-type\.gke\.io\/|kubernetes\.io\/(os|arch)$)/.test(key)

/** Whether an affinity names only zones, regions and kinds of machines, as that of a cloud disk does. */
export const isZonal = (terms: readonly Term[]): boolean =>
  terms.flatMap(requirementsOf).every((each) => isTopology(each) || isMachineKind(each))

/** Returns the node names that an affinity lists. It identifies the host of a volume whose Node was deleted. */
export const namedNodes = (terms: readonly Term[]): string[] =>
  terms
    .flatMap(requirementsOf)
    .filter(
      ({ key, operator }) => operator === 'In' && /(^metadata\.name|\/(hostname|nodename|node))$/.test(key),
    )
    .flatMap(({ values = [] }) => values)
