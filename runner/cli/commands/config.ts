import { type AnsibleSettings, readAnsibleSettings } from '../../app/options/ansible-settings.js'
import { journalFolder } from '../../app/options/journal-folder.js'
import { type OptionRow, optionTable } from '../../app/options/option-table.js'
import { fieldOf, readOptions } from '../../app/options/options.js'
import { type ExitCode, exitCodes } from '../../exit-codes.js'
import { parseArguments } from '../arguments.js'
import type { CommandContext } from './options.js'

/** Options that select a mode of operation, and are not listed as settings. */
const nonSettingOptions = /^(help|version|list-\w+|syntax-check|start-at-task|step)$/

/**
 * Implements `tsplay config [OPTIONS]`: prints the effective value and the origin of every setting.
 * @throws InputError for an invalid option
 */
export function configCommand(
  argv: readonly string[],
  env: NodeJS.ProcessEnv,
  { stdout, cwd }: CommandContext,
): ExitCode {
  const { values } = parseArguments('tsplay config', argv, optionTable)
  const ansible = readAnsibleSettings(env, cwd)
  const options: Readonly<Record<string, unknown>> = { ...readOptions(values, [], ansible) }
  const rows = Object.entries<OptionRow>(optionTable)
    .filter(([name]) => !nonSettingOptions.test(name))
    .map(([name, row]): [string, string, string] => {
      const given = values[name as keyof typeof values]
      if (given !== undefined) return [name, formatSetting(name, given), 'command line']
      const ansibleValue = ansible.options[name]
      if (ansibleValue !== undefined)
        return [name, formatSetting(name, ansibleValue), ansible.origins?.[name] ?? 'Ansible']
      if (name === 'host-key-checking' && !ansible.checksHostKeys)
        return [name, 'off', keyCheckOrigin(ansible)]
      if (name === 'journal') return [name, journalFolder() ?? 'none', journalOrigin(env)]
      const variable = name === 'keep-connections' && env.TSPLAY_KEEP_CONNECTIONS && 'TSPLAY_KEEP_CONNECTIONS'
      return [name, formatSetting(name, options[fieldOf(name, row)]), variable || 'default']
    })
  rows.push([
    'roles path',
    ansible.rolePaths.join(':'),
    ansible.origins?.['defaults.roles_path'] ?? 'default',
  ])
  const widths = [0, 1].map((column) => Math.min(44, Math.max(...rows.map((row) => row[column]!.length))))
  for (const [name, value, origin] of rows)
    stdout.write(`${name.padEnd(widths[0]!)}  ${value.padEnd(widths[1]!)}  ${origin}\n`)
  return exitCodes.ok
}

const keyCheckOrigin = ({ origins }: AnsibleSettings): string =>
  origins?.['defaults.host_key_checking'] ?? origins?.['ssh_connection.host_key_checking'] ?? 'Ansible'

function journalOrigin(env: NodeJS.ProcessEnv): string {
  return env.TSPLAY_JOURNAL ? 'TSPLAY_JOURNAL' : env.XDG_STATE_HOME ? 'XDG_STATE_HOME' : 'default'
}

/** The defaults to show for unset options. Other unset options are left to ssh_config and the inventory. */
const fallbacks: Readonly<Record<string, string>> = {
  timeout: '20',
  connection: 'ssh',
  'host-key-checking': 'strict',
  'become-user': 'root',
  'become-method': 'sudo',
}

/** Formats a setting's value. Extra variables may be secret, so only their count is shown. */
function formatSetting(name: string, value: unknown): string {
  if (name === 'extra-vars') return `${value instanceof Map ? value.size : (value as unknown[]).length} given`
  if (value === undefined && Object.hasOwn(fallbacks, name)) return fallbacks[name]!
  if (value === undefined || (Array.isArray(value) && value.length === 0)) return '-'
  return Array.isArray(value) ? value.map(String).join(' ') : String(value)
}
