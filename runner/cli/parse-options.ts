import { noSettings } from '../app/options/ansible-settings.js'
import { optionTable } from '../app/options/option-table.js'
import { type AppOptions, readOptions } from '../app/options/options.js'
import { parseArguments } from './arguments.js'

/** @throws InputError listing every invalid option */
export function parseOptions(argv: readonly string[], ansible = noSettings): AppOptions {
  const { values, positionals } = parseArguments('tsplay', argv, optionTable)
  return readOptions(values, positionals, ansible)
}
