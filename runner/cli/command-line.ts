import { booleanOf } from '../expression/booleans.js'
import { switchFor } from './flags/table.js'
import { playbookCommand } from './playbook-commands.js'

/** Returns the unquoted words that set a variable in a command: its argument, its flag, or else `-e`. */
function optionWords(command: string, variable: string, value: unknown): string[] {
  const option = playbookCommand(command)?.flags.get(variable)
  const text = String(value)
  if (!option) return ['-e', `${variable}=${text}`]
  if (option.type === 'bool') return [`--${switchFor(option, booleanOf(value) ?? true)}`]
  if (text.startsWith('-')) return [`--${option.flag}=${text}`]
  if (!option.argument) return [`--${option.flag}`, text]
  return option.several ? text.split(',') : [text]
}

/** Returns the unquoted words after `tsplay` that run a command with these variables. */
export const commandWords = (
  command: string,
  variables: Readonly<Record<string, unknown>> = {},
): string[] => [
  command,
  ...Object.entries(variables).flatMap(([variable, value]) => optionWords(command, variable, value)),
]
