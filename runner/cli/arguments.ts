import { type ParseArgsConfig, parseArgs } from 'node:util'
import { didYouMean, usage } from '../errors.js'
import { runName } from '../report/journal-files.js'

/** Option definitions for `parseArgs`, extended with a long alias and a value for the bare option. */
type OptionConfigs = Record<
  string,
  NonNullable<ParseArgsConfig['options']>[string] & { alias?: string; bare?: string; isExact?: boolean }
>

type Parsed<T extends OptionConfigs> = ReturnType<
  typeof parseArgs<{ args: string[]; options: T; allowPositionals: true; strict: true }>
>

/**
 * Parses a command line with a table of options.
 * @throws InputError for an ambiguous abbreviation, or for an unknown option, with the reason why it is unsupported or a suggestion
 */
export function parseArguments<const T extends OptionConfigs>(
  command: string,
  argv: readonly string[],
  options: T,
  unsupportedOptionHints: Readonly<Record<string, string>> = {},
): Parsed<T> {
  try {
    return parseArgs({ args: longNames(argv, options), options, allowPositionals: true, strict: true })
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error)
    const unknownOption = /Unknown option '(-{1,2}[^' ]+)/.exec(message)?.[1]
    const incomplete = /^Option '.*?(--[\w-]+).*' argument missing/.exec(message)?.[1]
    const name = unknownOption?.replace(/^-+/, '') ?? ''
    const candidates = unknownOption?.startsWith('--') ? matchingNames(name, options) : []
    if (candidates.length > 1)
      throw usage(`ambiguous option ${unknownOption}`, `it can mean --${candidates.join(', --')}`)
    const longer = Object.keys(options).filter((each) => name.length > 1 && each.startsWith(name))
    const guess = longer.join(' or --') || didYouMean(name, Object.keys(options))
    const help = command === 'tsplay' ? 'tsplay help options' : `${command} --help`
    throw usage(
      unknownOption
        ? `unknown option ${unknownOption}`
        : incomplete
          ? `${incomplete} needs a value`
          : message,
      unsupportedOptionHints[name] ?? (guess ? `did you mean --${guess}?` : `${help} lists the options`),
    )
  }
}

/** Returns the words that are neither options nor their values. Unknown options count as flags. */
export const operandsOf = (argv: readonly string[], options: OptionConfigs): string[] =>
  parseArgs({ args: longNames(argv, options), options, allowPositionals: true, strict: false }).positionals

/**
 * Separates the first operand from the other words. Unknown options count as flags.
 * @param exact more options with a value, which cannot be abbreviated
 */
export function firstOperand(
  argv: readonly string[],
  options: OptionConfigs,
  exact: OptionConfigs = {},
): { operand: string; rest: string[] } | undefined {
  const config = { options: { ...options, ...exact }, allowPositionals: true, strict: false } as const
  const at = argv.findIndex(
    (_, index) =>
      parseArgs({ ...config, args: longNames(argv.slice(0, index + 1), options) }).positionals.length > 0,
  )
  return at === -1 ? undefined : { operand: argv[at]!, rest: argv.toSpliced(at, 1) }
}

/**
 * Expands aliases and abbreviations, and joins values that look like options to their option. As in Ansible,
 * `--ssh-common-args '-o A=b'` is accepted, while `--user --check` is still an error.
 */
function longNames(argv: readonly string[], options: OptionConfigs): string[] {
  const words: string[] = []
  const end = argv.indexOf('--')
  for (let index = 0; index < argv.length; index++) {
    const word = argv[index]!
    const given = end === -1 || index < end ? /^--([^=]+)(=.*)?$/s.exec(word) : null
    if (!given) {
      words.push(word)
      continue
    }
    const [, typedOption = '', value = ''] = given
    const matches = matchingNames(typedOption, options)
    const name = matches.length === 1 ? matches[0]! : typedOption
    const next = argv[index + 1]
    const { bare } = options[name] ?? {}
    if (bare !== undefined && value === '') {
      const isValue = next !== undefined && runName.test(next)
      words.push(`--${name}=${isValue ? next : bare}`)
      if (isValue) index++
      continue
    }
    const takesNextWord =
      value === '' &&
      options[name]?.type === 'string' &&
      next &&
      (/^-(?:.*\s|\d)/s.test(next) || /^(?:scp|sftp)-/.test(name))
    words.push(`--${name}${takesNextWord ? `=${next}` : value}`)
    if (takesNextWord) index++
  }
  return words
}

/** Returns the options that a name, an alias or a prefix can mean. */
export function matchingNames(typedName: string, options: OptionConfigs): string[] {
  const matching = (matches: (name: string) => boolean): string[] =>
    Object.keys(options).filter((name) => matches(name) || matches(options[name]!.alias ?? ''))
  const exact = matching((name) => name === typedName)
  return exact.length > 0 ? exact : matching((name) => name.startsWith(typedName) && !options[name]?.isExact)
}
