import { type Problem, problemText } from '../../runner/problems.js'

/** Replaces each problem in a value with its message. */
export function asMessages(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(asMessages)
  if (typeof value !== 'object' || value === null) return value
  if ('cause' in value) return problemText(value as Problem)
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, asMessages(inner)]))
}
