import type { OptionRow } from '../app/options/option-table.js'
import { didYouMean, usage } from '../errors.js'
import { firstOperand, matchingNames, operandsOf } from './arguments.js'
import { commandTable } from './command-table.js'
import { adhocTable, isAdhoc } from './commands/adhoc.js'
import { flagRows } from './flags/table.js'
import {
  type PlaybookCommand,
  playbookCommand,
  playbookCommands,
  reviewOptions,
} from './playbook-commands.js'
import { hasPlays, playbookFlags, playbookPath } from './playbook-docs.js'

/** Whether a word that could be a command is a playbook of the user, or the host pattern of an ad hoc task. */
export function hasOtherMeaning(name: string, argv: readonly string[], cwd: string): boolean {
  const path = playbookPath(name, cwd)
  return isAdhoc(argv) || (path !== undefined && hasPlays(path))
}

/**
 * Returns the command that the first operand names, and the other words. A playbook of exactly that name, and the host
 * pattern of an ad hoc task, take precedence, except over a leading `apply`.
 * @throws InputError if the operand is one word, and neither a command nor a file
 */
export function findPlaybookCommand(
  argv: readonly string[],
  cwd: string,
): { command: PlaybookCommand; rest: readonly string[] } | undefined {
  const found = firstOperand(argv, adhocTable, leadingOptions(argv, cwd))
  if (!found || !/^[a-z][a-z-]*$/.test(found.operand)) return undefined
  const { operand: name, rest } = found
  const path = playbookPath(name, cwd)
  if (argv[0] !== 'apply' && hasOtherMeaning(name, argv, cwd)) return undefined
  const command = playbookCommand(name, cwd)
  if (command) return { command, rest }
  if (path !== undefined || rest.some((word) => /^(?:-[ma]|--module-name|--args)/.test(word)))
    return undefined
  const hint = suggestionFor(name, cwd)
  if (!hint && rest.some((word) => ['--help', '-h', '--version'].includes(word))) return undefined
  throw usage(`no command or playbook '${name}'`, hint ?? 'tsplay --help lists the commands')
}

/** Returns the options that may precede the name of their command or playbook, so that no value is taken for that name. */
function leadingOptions(argv: readonly string[], cwd: string): Record<string, OptionRow> {
  const { plan, out, markdown } = reviewOptions
  const isUnknown = (word: string): boolean =>
    word.startsWith('--') ? matchingNames(word.slice(2), adhocTable).length === 0 : word === '-o'
  const words = argv[0]?.startsWith('-') && argv.some(isUnknown) ? operandsOf(argv, adhocTable) : []
  const tables = words.map((word) =>
    /\.ya?ml$/.test(word) ? flagRows(playbookFlags(word, cwd)) : playbookCommand(word)?.options,
  )
  return Object.assign({ plan, out, markdown }, ...tables)
}

function suggestionFor(name: string, cwd: string): string | undefined {
  if (Object.hasOwn(commandTable, name)) return `'${name}' must be the first word`
  const names = [...playbookCommands().map(([each]) => each), ...Object.keys(commandTable)]
  const guess =
    [`${name}.yaml`, `${name}.yml`].find((file) => playbookPath(file, cwd)) ??
    names.find((each) => each.startsWith(name)) ??
    didYouMean(name, names)
  return guess && `did you mean tsplay ${guess}?`
}
