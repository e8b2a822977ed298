import { existsSync } from 'node:fs'
import { homedir } from 'node:os'
import { dirname, resolve } from 'node:path'
import type { RunOptions } from '../../engine/context.js'
import { type Diagnostic, InputError } from '../../errors.js'
import { booleanOf } from '../../expression/booleans.js'
import type { PlayDefaults } from '../../playbook/plays.js'
import { type PluginPaths, pluginFolders } from '../../python/own-plugins.js'
import { formatPosition } from '../../source.js'
import { findConfig, readConfig, type Setting } from './ansible-config.js'
import { ignoredInventories, playDefaultsOf } from './ansible-defaults.js'
import { ignoredVariables, isHarmless } from './ignored-settings.js'

/** The settings from ansible.cfg and `ANSIBLE_…` variables. Command-line options override them. */
export interface AnsibleSettings {
  /** Default option values, by option name (see options.ts). */
  readonly options: Readonly<Record<string, string | boolean | string[]>>
  /** The `host_key_checking` setting. A host variable overrides it. */
  readonly checksHostKeys: boolean
  /** Whether the user has turned that on, although it is the default. */
  readonly demandsKnownKeys?: boolean
  /** The `ssh_args` setting. As in Ansible, it applies in addition to the SSH options. */
  readonly sshArgs: string | undefined
  readonly port: string | undefined
  readonly rolePaths: readonly string[]
  readonly collectionPaths: readonly string[]
  /** Whether the settings enable vars plugins that tsplay does not implement itself. */
  readonly hasVarsPlugins?: boolean
  readonly warnings: readonly Diagnostic[]
  readonly playDefaults?: PlayDefaults
  /** Matches the files to skip in an inventory directory. */
  readonly ignoredInventories?: RegExp | undefined
  readonly logPath?: string | undefined
  readonly factCache?: FactCache | undefined
  readonly pluginPaths?: PluginPaths
  /** The precedence order of the sources of group variables. */
  readonly precedence?: readonly string[] | undefined
  /** The settings that templates can read. */
  readonly shown?: RunOptions['settings']
  /** The origin of each option: an environment variable, or a position in ansible.cfg. */
  readonly origins?: Readonly<Record<string, string>>
}

/** The settings for `fact_caching = jsonfile`. */
export interface FactCache {
  readonly folder: string
  readonly prefix: string
  /** 0 means that facts never expire. */
  readonly timeoutSeconds: number
}

export const noSettings: AnsibleSettings = {
  options: {},
  checksHostKeys: true,
  sshArgs: undefined,
  port: undefined,
  rolePaths: [],
  collectionPaths: [],
  warnings: [],
}

type Kind = 'text' | 'number' | 'flag' | 'path' | 'paths' | 'sources' | 'list'

/** The supported settings by their ansible.cfg names, each with the equivalent tsplay option if there is one. */
const supportedSettings: Readonly<Record<string, { kind: Kind; option?: string; env?: string }>> = {
  'defaults.inventory': { kind: 'sources', option: 'inventory' },
  'defaults.roles_path': { kind: 'paths' },
  'defaults.collections_path': { kind: 'paths' },
  'defaults.vars_plugins': { kind: 'paths' },
  'defaults.vars_plugins_enabled': { kind: 'list', env: 'VARS_ENABLED' },
  'defaults.remote_user': { kind: 'text', option: 'user' },
  'defaults.private_key_file': { kind: 'path', option: 'private-key' },
  'defaults.host_key_checking': { kind: 'flag' },
  'defaults.remote_port': { kind: 'number' },
  'defaults.forks': { kind: 'number', option: 'forks' },
  'defaults.timeout': { kind: 'number', option: 'timeout' },
  'defaults.transport': { kind: 'text', option: 'connection' },
  'defaults.ask_pass': { kind: 'flag', option: 'ask-pass' },
  'defaults.connection_password_file': { kind: 'path', option: 'connection-password-file' },
  'defaults.become_password_file': { kind: 'path', option: 'become-password-file' },
  'defaults.force_handlers': { kind: 'flag', option: 'force-handlers' },
  'defaults.ask_vault_pass': { kind: 'flag', option: 'ask-vault-password' },
  'defaults.vault_password_file': { kind: 'sources', option: 'vault-password-file' },
  'defaults.vault_identity_list': { kind: 'list', option: 'vault-id' },
  'defaults.vault_encrypt_identity': { kind: 'text', option: 'encrypt-vault-id' },
  'defaults.gathering': { kind: 'text' },
  'defaults.any_errors_fatal': { kind: 'flag' },
  'defaults.strategy': { kind: 'text' },
  'defaults.executable': { kind: 'text' },
  'defaults.hash_behaviour': { kind: 'text' },
  'defaults.private_role_vars': { kind: 'flag' },
  'defaults.log_path': { kind: 'path' },
  'defaults.fact_caching': { kind: 'text', env: 'CACHE_PLUGIN' },
  'defaults.fact_caching_connection': { kind: 'path', env: 'CACHE_PLUGIN_CONNECTION' },
  'defaults.fact_caching_prefix': { kind: 'text', env: 'CACHE_PLUGIN_PREFIX' },
  'defaults.fact_caching_timeout': { kind: 'number', env: 'CACHE_PLUGIN_TIMEOUT' },
  ...Object.fromEntries(pluginFolders.map((name) => [`defaults.${name}`, { kind: 'paths' }])),
  'defaults.precedence': { kind: 'list' },
  'defaults.ansible_managed': { kind: 'text', env: 'MANAGED' },
  'defaults.inventory_ignore_extensions': { kind: 'list', env: 'INVENTORY_IGNORE' },
  'defaults.inventory_ignore_patterns': { kind: 'list', env: 'INVENTORY_IGNORE_REGEX' },
  'privilege_escalation.become': { kind: 'flag', option: 'become' },
  'privilege_escalation.become_user': { kind: 'text', option: 'become-user' },
  'privilege_escalation.become_method': { kind: 'text', option: 'become-method' },
  'privilege_escalation.become_ask_pass': { kind: 'flag', option: 'ask-become-pass' },
  'ssh_connection.host_key_checking': { kind: 'flag', env: 'SSH_HOST_KEY_CHECKING' },
  'ssh_connection.timeout': { kind: 'number', option: 'timeout', env: 'SSH_TIMEOUT' },
  'ssh_connection.ssh_args': { kind: 'text' },
  'ssh_connection.ssh_common_args': { kind: 'text', option: 'ssh-common-args' },
  'ssh_connection.ssh_extra_args': { kind: 'text', option: 'ssh-extra-args' },
  'diff.always': { kind: 'flag', option: 'diff', env: 'DIFF_ALWAYS' },
  'tags.run': { kind: 'list', option: 'tags', env: 'RUN_TAGS' },
  'tags.skip': { kind: 'list', option: 'skip-tags', env: 'SKIP_TAGS' },
}

/** Legacy and alternative setting names. */
const oldNames: Readonly<Record<string, string>> = {
  'inventory.ignore_extensions': 'defaults.inventory_ignore_extensions',
  'inventory.ignore_patterns': 'defaults.inventory_ignore_patterns',
  'defaults.hostfile': 'defaults.inventory',
  'defaults.collections_paths': 'defaults.collections_path',
}

/** Reads ansible.cfg and the `ANSIBLE_…` variables, which override it. @throws InputError for an invalid boolean */
export function readAnsibleSettings(env: NodeJS.ProcessEnv, cwd: string): AnsibleSettings {
  const warnings: Diagnostic[] = []
  const file = findConfig(env, cwd, (warning) => warnings.push(warning))
  const fileSettings = file ? readConfig(file) : []
  const found = new Map(
    fileSettings.map((one) => [canonicalName(one), { ...one, from: dirname(file!.path) }] as const),
  )
  const unused = fileSettings.filter((one) => isIgnored({ ...one, value: unquoted(one.value) }))
  if (unused.length > 0)
    warnings.push({
      code: 'option',
      severity: 'warning',
      message: `tsplay ignores these settings of ${file!.path}: ${unused.map(({ key }) => key).join(', ')}`,
      span: unused[0]!.span,
    })
  const variables = ignoredVariables(env)
  if (variables.length > 0)
    warnings.push({ code: 'option', severity: 'warning', message: `tsplay ignores ${variables.join(', ')}` })
  const options: Record<string, string | boolean | string[]> = {}
  const values = new Map<string, string | boolean | string[]>()
  const origins: Record<string, string> = {}
  for (const [name, { kind, option, env: variable }] of Object.entries(supportedSettings)) {
    const variableName = `ANSIBLE_${variable ?? name.replace(/^.*\./, '').toUpperCase()}`
    const fromEnv = env[variableName]
    const setting = found.get(name)
    if (fromEnv === undefined && !setting) continue
    const value = settingValue(
      kind,
      fromEnv ?? unquoted(setting!.value),
      { from: fromEnv === undefined ? setting!.from : cwd, env },
      name,
    )
    if (value === undefined) continue
    values.set(name, value)
    if (option) options[option] = value
    origins[option ?? name] = fromEnv === undefined ? formatPosition(setting!.span) : variableName
  }
  const listSetting = (name: string) => values.get(name) as string[] | undefined
  const text = (name: string) => values.get(name) as string | undefined
  const cacheFolder = text('defaults.fact_caching_connection')
  const checks = ['defaults.host_key_checking', 'ssh_connection.host_key_checking']
  return {
    options,
    checksHostKeys: !checks.some((name) => values.get(name) === false),
    demandsKnownKeys: checks.some((name) => values.get(name) === true),
    sshArgs: text('ssh_connection.ssh_args'),
    port: text('defaults.remote_port'),
    rolePaths: listSetting('defaults.roles_path') ?? defaultDirs('roles'),
    collectionPaths: listSetting('defaults.collections_path') ?? defaultDirs('collections'),
    hasVarsPlugins:
      (listSetting('defaults.vars_plugins') ?? []).some((folder) => existsSync(folder)) ||
      (listSetting('defaults.vars_plugins_enabled') ?? []).some(
        (name) => !/(?:host_group_vars|\bsops)$/.test(name),
      ),
    warnings,
    origins,
    logPath: text('defaults.log_path'),
    factCache:
      cacheFolder && text('defaults.fact_caching')?.endsWith('jsonfile')
        ? {
            folder: cacheFolder,
            prefix: text('defaults.fact_caching_prefix') ?? '',
            timeoutSeconds: Number(text('defaults.fact_caching_timeout') ?? 86_400),
          }
        : undefined,
    pluginPaths: Object.fromEntries(
      pluginFolders.map((name) => {
        const defaultDir = resolve(
          homedir(),
          '.ansible/plugins',
          name === 'library' ? 'modules' : name.replace('_plugins', ''),
        )
        return [name, listSetting(`defaults.${name}`) ?? [defaultDir]]
      }),
    ),
    precedence: listSetting('defaults.precedence'),
    playDefaults: playDefaultsOf(values),
    ignoredInventories: ignoredInventories(values),
    shown: {
      path: file?.path,
      executable: text('defaults.executable'),
      managed: text('defaults.ansible_managed'),
    },
  }
}

/** Returns the default install directories of ansible-galaxy. */
const defaultDirs = (kind: 'roles' | 'collections'): string[] => [
  resolve(homedir(), '.ansible', kind),
  `/usr/share/ansible/${kind}`,
  ...(kind === 'roles' ? ['/etc/ansible/roles'] : []),
]

const canonicalName = ({ section, key }: Setting): string =>
  oldNames[`${section}.${key}`] ?? `${section}.${key}`

/** Whether to warn that a setting is ignored. A supported key in the wrong section is exempt, as Ansible ignores it too. */
const isIgnored = (setting: Setting): boolean =>
  !isHarmless(setting) &&
  (setting.key === 'fact_caching' ||
    !(
      Object.hasOwn(supportedSettings, canonicalName(setting)) ||
      Object.keys(supportedSettings).some((name) => name.endsWith(`.${setting.key}`))
    ))

const unquoted = (text: string): string => text.replace(/^(["'])(.*)\1$/s, '$2')

/** Expands `~` and any environment variables that are set. */
const expanded = (path: string, env: NodeJS.ProcessEnv): string =>
  path
    .replace(
      /\$(?:(\w+)|\{(\w+)\})/g,
      (whole, bare?: string, braced?: string) => env[bare ?? braced!] ?? whole,
    )
    .replace(/^~(?=\/|$)/, homedir())

function settingValue(
  kind: Kind,
  text: string,
  { from, env }: { readonly from: string; readonly env: NodeJS.ProcessEnv },
  name: string,
): string | boolean | string[] | undefined {
  const path = (word: string) => resolve(from, expanded(word, env).replace('{{CWD}}', from))
  const words = (separator: RegExp) =>
    text
      .split(separator)
      .map((word) => word.trim())
      .filter(Boolean)
  if (text.trim() === '') return undefined
  if (kind === 'list') return words(/,/)
  if (kind === 'path') return path(text)
  if (kind === 'paths') return words(/:/).map(path)
  // A trailing comma marks an inline host list.
  if (kind === 'sources') return /,\s*$/.test(text) ? [text] : words(/,/).map(path)
  if (kind === 'text') return text
  // Numbers and booleans cannot contain `#`, so treat it as the start of a comment.
  const bare = text.replace(/\s#.*/, '').trim()
  if (kind === 'number') return bare
  const flag = booleanOf(bare)
  if (flag !== undefined) return flag
  throw new InputError([
    { code: 'option', message: `the Ansible setting ${name} must be True or False, not '${text}'` },
  ])
}
