import type { AppOptions } from '../../app/options/options.js'
import { type Diagnostic, InputError, type Report } from '../../errors.js'
import { dashed, type TypedOption } from '../../playbook/header-options.js'
import { type Flags, placeholderOf, switchFor } from './table.js'
import { checkTakenNames } from './taken-names.js'
import { flagValue } from './values.js'

interface Given {
  readonly argv: readonly string[]
  /** The parsed options, by their long names. */
  readonly values: Readonly<Record<string, unknown>>
  readonly operands?: readonly string[]
  readonly cwd: string
}

function variableOf(option: TypedOption, { values, operands = [], cwd }: Given, report: Report): unknown {
  if (option.type === 'bool') {
    const states = [true, false].filter((state) => values[switchFor(option, state)])
    const typed = states.map((state) => `--${switchFor(option, state)}`)
    if (states.length > 1)
      report({ code: 'option', message: `${typed.join(' and ')} cannot be used together` })
    return states[0]
  }
  const ofFlag = (values[option.flag] ?? []) as string[]
  const words = option.argument ? [...operands, ...ofFlag] : ofFlag
  const label = ofFlag.length > 0 ? `--${option.flag}` : placeholderOf(option)!
  return words.length > 0 ? flagValue(option, label, words, { cwd, report }) : undefined
}

/**
 * Checks the flags of a playbook, and adds their variables to the options of the run. They override `-e`.
 * @throws InputError with all invalid flags
 */
export function withFlags(flags: Flags, given: Given, readRun: () => AppOptions): AppOptions {
  const problems: Diagnostic[] = []
  const report: Report = (problem) => {
    if (!problems.some(({ message }) => message === problem.message)) problems.push(problem)
  }
  const extraVars = new Map(
    [...flags]
      .map(([name, option]) => [name, variableOf(option, given, report)] as const)
      .filter(([, value]) => value !== undefined),
  )
  for (const [name, { flag, excludes = [] }] of flags)
    for (const other of excludes.filter((each) => extraVars.get(name) && extraVars.get(each)))
      report({ code: 'option', message: `--${flag} and --${flags.get(other)!.flag} cannot be used together` })
  const safe = checkTakenNames(given.argv, flags, { hasFlags: extraVars.size > 0, report })
  if (problems.some(({ severity }) => severity !== 'warning')) throw new InputError(problems)
  const run = readRun()
  const defaults = Object.keys(safe).length > 0 ? [JSON.stringify(safe)] : []
  return {
    ...run,
    extraVars,
    extraVarSources: [...defaults, ...(run.extraVarSources ?? [])],
    warnings: [...run.warnings, ...problems],
  }
}

/** Advice for the name of a variable that is typed instead of its flag. */
export const flagHints = (flags: Flags): Record<string, string> =>
  Object.fromEntries(
    [...flags].flatMap(([name, { flag }]) =>
      [name, dashed(name)].map((each) => [each, `did you mean --${flag}?`]),
    ),
  )
