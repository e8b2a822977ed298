import type { z } from 'zod'

/** A validation error and the path of the argument it concerns. */
export interface Problem {
  readonly path: readonly PropertyKey[]
  readonly message: string
}

/**
 * Converts a zod error to problems. For a union, such as a number or a numeric string, it reports the error of the branch that
 * matches the value's type instead of a generic union error.
 */
export function problemsOf(error: z.ZodError): Problem[] {
  return error.issues.map(toProblem)
}

function toProblem(issue: z.core.$ZodIssue): Problem {
  if (issue.code !== 'invalid_union') return issue
  const inner = issue.errors.flat()
  const best = inner.find(({ code }) => code !== 'invalid_type') ?? inner[0]
  if (!best) return issue
  const { path, message } = toProblem(best)
  return { path: [...issue.path, ...path], message }
}
