import { type Command, commandText, optionText } from './advice.js'
import type { ShownProblem } from './events.js'

/** One way to resolve a problem. An option that loses data belongs into `text`, never into `options`. */
export interface Remedy extends Command {
  /** A sentence without its last punctuation mark, such as `Remove the node`. */
  readonly text: string
  /** Whether it ends with the command of this run, changed by `options` and `limit`. */
  readonly repeat?: boolean | undefined
  /** Settings or shell commands to copy. */
  readonly lines?: readonly string[] | undefined
}

/** A place in the user's files. */
export interface Place {
  /** The name of a variable. */
  readonly setting: string
  /** Keys or words of its value, each after the one before. The last one is shown, so it must not be a secret. */
  readonly path?: readonly string[] | undefined
  /** The host whose variable it is. Default: that of the task. */
  readonly host?: string | undefined
}

/** A refusal, a foreseen failure or a warning. */
export interface Problem {
  /** A stable name for scripts. docs/errors.md lists those of the shipped roles. */
  readonly code?: string | undefined
  readonly cause: string
  readonly place?: Place | undefined
  readonly remedies?: readonly Remedy[] | undefined
}

/** Plain text is a cause without a place and without remedies. */
export type Reason = string | Problem

export const asProblem = (reason: Reason): Problem =>
  typeof reason === 'string' ? { cause: reason } : reason

function remedyText({ text, command, options = {}, limit, lines = [] }: Remedy): string {
  if (command !== undefined) return `${text}: run ${commandText(command, options, limit)}`
  const added = [
    ...Object.entries(options).map((option) => optionText(...option)),
    ...(limit ? [`--limit ${limit}`] : []),
  ]
  if (added.length > 0) return `${text}: add ${added.join(' ')}`
  return lines.length > 0 ? `${text}:${lines.length > 1 ? '\n  ' : ' '}${lines.join('\n  ')}` : text
}

/** Returns a problem as one message, for `msg` and for logs. */
export function problemText(reason: Reason): string {
  const { cause, remedies = [] } = asProblem(reason)
  // The last of several lines may be one to copy.
  return remedies
    .map(remedyText)
    .reduce((all, text) => `${all}${all.includes('\n') ? '\n' : '. '}${text}`, cause)
}

/** Code that expects a message, such as a user's copy of a role, can print the result. */
const printable = (problem: Problem): Problem =>
  Object.defineProperty(problem, 'toString', { value: () => problemText(problem) })

export const refusal = (cause: string, ...remedies: (string | Remedy)[]): Problem =>
  printable({ cause, remedies: remedies.map((each) => (typeof each === 'string' ? { text: each } : each)) })

/** Returns a problem with a setting of the user, whose line is shown. */
export const wrongSetting = (
  place: string | Place,
  cause: string,
  ...remedies: (string | Remedy)[]
): Problem =>
  printable({ ...refusal(cause, ...remedies), place: typeof place === 'string' ? { setting: place } : place })

export const withCode = (code: string, reason: Reason): Problem => printable({ ...asProblem(reason), code })

/** Gives a code to those reasons that have none. */
export const withDefaultCode = (code: string, reasons: readonly Reason[]): Problem[] =>
  reasons.map((reason) => withCode(asProblem(reason).code ?? code, reason))

/** Applies a mask of secrets to all texts of a problem. */
export const maskProblem = (problem: ShownProblem, mask: (text: string) => string): ShownProblem => ({
  ...problem,
  cause: mask(problem.cause),
  ...(problem.frame !== undefined && { frame: mask(problem.frame) }),
  remedies: problem.remedies.map((remedy) => ({
    text: mask(remedy.text),
    ...(remedy.lines && { lines: remedy.lines.map(mask) }),
    ...(remedy.command !== undefined && { command: mask(remedy.command) }),
  })),
})
