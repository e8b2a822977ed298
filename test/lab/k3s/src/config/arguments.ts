import type { Flag } from './flags.js'
import { type Command, helpOf, UsageError } from './usage.js'

/** Flag values by flag name. Only list flags have more than one value. */
export type Values = Map<string, string[]>

const flagPattern = /^--?([A-Za-z][^=]*)(?:=([\s\S]*))?$/

/** Finds a flag by its name or alias. */
export function findFlag(flags: readonly Flag[], name: string): Flag | undefined {
  return flags.find((flag) => flag.name === name || flag.alias === name)
}

/**
 * Parses arguments as k3s's CLI library does: flags end at the first positional argument, a repeated list flag accumulates,
 * and for any other flag the last value wins. @throws UsageError
 */
export function parseArguments(
  command: Command,
  argv: readonly string[],
): { values: Values; rest: string[] } {
  const fail = (message: string): never => {
    throw new UsageError(message, helpOf(command))
  }
  const values: Values = new Map()
  const forms = new Map<Flag, Set<string>>()
  let at = 0
  for (; at < argv.length; at += 1) {
    const [, name, inline] = flagPattern.exec(argv[at] ?? '') ?? []
    if (name === undefined) break
    const flag = findFlag(command.flags, name) ?? fail(`flag provided but not defined: -${name}`)
    let value = inline ?? (flag.kind === 'bool' ? 'true' : undefined)
    if (value === undefined) {
      at += 1
      value = argv[at] ?? fail(`flag needs an argument: -${name}`)
    }
    const problem = problemOf(flag, name, value)
    if (problem !== undefined) fail(problem)
    setValue(values, flag, value)
    forms.set(flag, new Set([...(forms.get(flag) ?? []), name]))
  }
  for (const [{ name, alias }, used] of forms)
    if (used.size > 1) fail(`Cannot use two forms of the same flag: ${alias} ${name}`)
  return { values, rest: argv.slice(argv[at] === '--' ? at + 1 : at) }
}

function problemOf(flag: Flag, name: string, value: string): string | undefined {
  if (flag.kind === 'bool' && !/^(true|false|1|0|t|f|T|F|TRUE|FALSE|True|False)$/.test(value))
    return `invalid boolean value ${JSON.stringify(value)} for -${name}: parse error`
  if (flag.kind === 'int' && !/^[-+]?\d+$/.test(value))
    return `invalid value ${JSON.stringify(value)} for flag -${name}: parse error`
  return undefined
}

/** Appends the value for a list flag, and replaces the previous value for any other flag. */
export function setValue(values: Values, flag: Flag, value: string): void {
  values.set(flag.name, flag.kind === 'list' ? [...(values.get(flag.name) ?? []), value] : [value])
}
