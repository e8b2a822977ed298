import { ModuleFailure } from 'tsplay'

interface Requirement {
  readonly key: string
  readonly operator: string
  readonly values?: readonly string[]
}

export interface Selector {
  readonly matchLabels?: Readonly<Record<string, string>>
  readonly matchExpressions?: readonly Requirement[]
}

export type Labels = Readonly<Record<string, string>>

/** Whether the labels match a Kubernetes selector. An empty selector matches everything; a missing one matches nothing. */
export function selects(selector: Selector | undefined, labels: Labels): boolean {
  if (selector === undefined) return false
  const { matchLabels = {}, matchExpressions = [] } = selector
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every(({ key, operator, values = [] }) => {
      const value = Object.hasOwn(labels, key) ? labels[key] : undefined
      if (operator === 'Exists') return value !== undefined
      if (operator === 'DoesNotExist') return value === undefined
      const isListed = value !== undefined && values.includes(value)
      return operator === 'In' ? isListed : operator === 'NotIn' && !isListed
    })
  )
}

/** Whether an object matches all selectors, given in the syntax of `kubectl --selector`. */
export function hasLabels(
  { metadata }: { readonly metadata: { readonly name?: unknown; readonly labels?: unknown } },
  selectors: readonly string[],
): boolean {
  const parts = selectors.join(',').match(/(?:\([^)]*\)|[^,])+/g) ?? []
  return selects({ matchExpressions: parts.map(readRequirement) }, (metadata.labels ?? {}) as Labels)
}

function readRequirement(text: string): Requirement {
  const [, not, key = '', sign, value, set, list] =
    /^(!?)\s*([\w./-]+)(?:\s*(==?|!=)\s*([\w.-]*)|\s+(in|notin)\s*\(([^()]*)\))?$/.exec(text.trim()) ?? []
  const values = (value ?? list)?.split(',').map((one) => one.trim())
  if (key === '' || (not && values)) throw new ModuleFailure(`${text} is not a label selector`)
  if (!values) return { key, operator: not ? 'DoesNotExist' : 'Exists' }
  return { key, operator: sign === '!=' || set === 'notin' ? 'NotIn' : 'In', values }
}
