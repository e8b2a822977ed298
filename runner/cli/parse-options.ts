import { noSettings } from '../app/options/ansible-settings.js'
import { optionTable } from '../app/options/option-table.js'
import { type AppOptions, readOptions } from '../app/options/options.js'
import { operandsOf, parseArguments } from './arguments.js'
import { flagHints, withFlags } from './flags/read.js'
import { parserRows } from './flags/table.js'
import { playbookFlags } from './playbook-docs.js'

/** Parses the options of a run, and the flags that its playbooks declare. @throws InputError listing every invalid option */
export function parseOptions(argv: readonly string[], ansible = noSettings, cwd = process.cwd()): AppOptions {
  const hasLongOption = argv.some((word) => word.startsWith('--'))
  const playbooks = hasLongOption ? operandsOf(argv, optionTable).filter((word) => /\.ya?ml$/.test(word)) : []
  const flags = new Map(playbooks.flatMap((name) => [...playbookFlags(name, cwd)]))
  const table = { ...parserRows(flags), ...optionTable }
  const { values, positionals } = parseArguments('tsplay', argv, table, flagHints(flags))
  return withFlags(flags, { argv, values, cwd }, () => readOptions(values, positionals, ansible))
}
