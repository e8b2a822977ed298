import { type OptionRow, optionTable } from '../app/options/option-table.js'
import { vaultOptions } from '../app/options/vault-keys.js'
import type { CommandName } from './command-table.js'

const { inventory, limit, 'extra-vars': extraVars, 'template-extra-vars': templateExtraVars } = optionTable
const variables = { 'extra-vars': extraVars, 'template-extra-vars': templateExtraVars }

/** The options of the subcommands that `commandHelp` describes. Their parsers use the same tables. */
export const commandOptions = {
  inventory: {
    inventory,
    limit: { ...limit, help: 'show these hosts only' },
    list: { type: 'boolean', help: 'print all hosts, groups and variables as JSON' },
    graph: { type: 'boolean', help: 'print the tree of all groups, or of the group that follows' },
    host: { type: 'string', value: 'HOST', help: 'print the variables of one host as JSON' },
    yaml: { type: 'boolean', short: 'y', help: 'with --list or --host: print YAML' },
    vars: { type: 'boolean', help: 'with --graph: also print the variables' },
    ...vaultOptions,
  },
  explain: {
    inventory,
    ...variables,
    role: { type: 'string', value: 'ROLE', help: 'with a playbook: show the value that this role sees' },
    ...vaultOptions,
  },
  compat: { inventory, ...variables, ...vaultOptions },
  journal: {
    list: { type: 'boolean', help: 'list the recorded runs, the latest first' },
    journal: { type: 'string', value: 'DIRECTORY', help: 'read the runs from this directory' },
  },
  unlock: {
    inventory,
    force: { type: 'boolean', help: 'also release locks of runs that may still be connected' },
  },
  vault: {
    ...vaultOptions,
    'encrypt-vault-id': { type: 'string', value: 'LABEL', help: 'encrypt with the password of this label' },
    'new-vault-password-file': { type: 'string', value: 'FILE', help: 'for rekey: the new password' },
    'new-vault-id': { type: 'string', value: 'LABEL@SOURCE', help: 'for rekey: the same, with a label' },
    name: {
      type: 'string',
      short: 'n',
      multiple: true,
      value: 'NAME',
      help: 'for encrypt-string: the name of the variable',
    },
  },
} as const satisfies Partial<Record<CommandName, Record<string, OptionRow>>>
