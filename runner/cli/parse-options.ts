import { noSettings } from '../app/options/ansible-settings.js'
import { optionTable } from '../app/options/option-table.js'
import { type AppOptions, readOptions } from '../app/options/options.js'
import { parseArguments } from './arguments.js'

/** Options of ansible-playbook that are not supported, and why. */
export const refusedOptions: Readonly<Record<string, string>> = {
  'flush-cache': 'not needed: facts are kept for one run only',
  M: 'put custom modules into library/, next to the playbook',
  'module-path': 'put custom modules into library/, next to the playbook',
  'scp-extra-args': 'not used: files are sent over the SSH session, not by scp',
  'sftp-extra-args': 'not used: files are sent over the SSH session, not by sftp',
}

/** @throws InputError naming every option that is wrong */
export function parseOptions(argv: readonly string[], ansible = noSettings): AppOptions {
  const { values, positionals } = parseArguments('tsplay', argv, optionTable, refusedOptions)
  return readOptions(values, positionals, ansible)
}
