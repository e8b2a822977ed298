import {
  type Command,
  type CommandOptions,
  extraVarWords,
  playbookSpelling,
  type Spelling,
} from '../advice.js'
import { maskedArguments, shellWord, tokensOf } from './masked-arguments.js'
import { argumentsForOtherHosts, repeatedArguments } from './next-command.js'

/** How the command of a run was typed, unless it names a playbook. */
export interface CommandForm {
  readonly name: string
  /** The values of `-i`. Advice has them too, so that it cannot reach another cluster. */
  readonly inventories: readonly string[]
  /** Returns the words after `tsplay`, beginning with the name of the command. */
  words(command: string, options: CommandOptions): string[]
}

/** Returns the spelling of advised commands for a run with this command line. */
export function spellingOf(
  argv: readonly string[] | undefined,
  inventories: readonly string[],
  form: CommandForm | undefined,
): Spelling {
  if (!argv && !form) return playbookSpelling
  const sources = (form?.inventories ?? inventories).flatMap((source) => ['-i', source])
  const optionWords = (options: CommandOptions, command?: string): string[] =>
    form ? form.words(command ?? form.name, options).slice(1) : extraVarWords(options)
  const wordsOf = ({ command, options = {}, flags = [], limit }: Command): string[] => {
    const limited = limit ? [...flags, '--limit', limit] : flags
    const repeat = limit === undefined ? repeatedArguments : argumentsForOtherHosts
    if (command === undefined)
      return [
        ...repeat(argv ?? [form!.name, ...sources]),
        ...[...optionWords(options), ...limited].map(shellWord),
      ]
    const words = form
      ? [...form.words(command, options), ...sources]
      : [...sources, `${command}.yaml`, ...extraVarWords(options)]
    return [...words, ...limited].map(shellWord)
  }
  return {
    line: (command) =>
      ['tsplay', ...wordsOf(command), ...(command.command ? loginArguments(argv ?? []) : [])].join(' '),
    mention: form ? (command) => ['tsplay', ...wordsOf(command)].join(' ') : playbookSpelling.mention,
    options: (options, command) => optionWords(options, command).map(shellWord).join(' '),
  }
}

/** Every command needs these options to read the inventory and to log in. */
const loginOptions = /^(?:user|private-key|host-key-checking|(?:connection|become|ask|vault|ssh)(?:-.*)?)$/

/** Returns the masked login options of this run, for the advice to run another command. */
function loginArguments(argv: readonly string[]): string[] {
  const words = tokensOf(argv).flatMap((token) => {
    if (token.kind !== 'option') return []
    const isNeeded =
      token.name === 'extra-vars'
        ? /^(?:@|ansible_\S*$)/.test(token.value ?? '')
        : loginOptions.test(token.name)
    return isNeeded ? [token.rawName, token.value ?? []].flat() : []
  })
  return maskedArguments(words)
}
