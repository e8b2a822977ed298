import { partlySecret } from '../../playbook/plays.js'
import { textsOf } from '../../secrets/redact.js'
import { secretsIn } from '../../secrets/rule/in-data.js'
import type { Run } from '../context.js'

/** The values that have been searched. All hosts and plays share most of them. */
const searched = new WeakMap<Run['redactor'], Set<unknown>>()

const secretValues = new WeakMap<Run['redactor'], Set<string>>()

/** Returns the texts in the secret variables that a run has read. */
export const secretValuesOf = (redactor: Run['redactor']): Set<string> =>
  secretValues.getOrInsertComputed(redactor, () => new Set())

/** Masks the value of a secret variable, or the secrets in the value of one that is partly secret. */
export function hideValue({ redactor, secretNames }: Run, name: string, value: unknown): void {
  if (secretNames.has(name)) {
    redactor.add(value)
    for (const text of textsOf(value)) secretValuesOf(redactor).add(text)
  }
  if (!secretNames.has(`${name}${partlySecret}`)) return
  const known = searched.getOrInsertComputed(redactor, () => new Set())
  const key = typeof value === 'string' ? `${name} ${value}` : value
  if (known.has(key)) return
  known.add(key)
  redactor.addOutput(secretsIn(name, value))
}
