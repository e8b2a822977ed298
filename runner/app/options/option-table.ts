import type { Diagnostic } from '../../errors.js'
import { becomeMethods, shortPluginName } from '../../transport/transport.js'
import {
  commaList,
  keepAliveSeconds,
  oneOf,
  positiveNumber,
  reportFiles,
  seconds,
  shardNumbers,
  sshArguments,
  wholeNumber,
} from './values.js'
import { vaultOptions } from './vault-keys.js'

/** The definition of one run option. Option names follow Ansible. */
export interface OptionRow {
  readonly type: 'string' | 'boolean'
  readonly short?: string
  /** An alternative name, which the help does not show. */
  readonly alias?: string
  /** It cannot be abbreviated, so it makes no abbreviation of another option ambiguous. */
  readonly isExact?: boolean
  /** The values to complete. */
  readonly choices?: readonly string[] | undefined
  readonly multiple?: boolean
  /** The value to use if the option is given without one. */
  readonly bare?: string
  /** The placeholder for the option's value in the help. */
  readonly value?: string
  readonly help: string
  /** The field in `AppOptions`, if it differs from the option's name. */
  readonly as?: string
  /** Parses the raw value into the field's value. */
  readonly read?: (given: never, name: string, problems: Diagnostic[]) => unknown
}

const selection = {
  inventory: {
    type: 'string',
    short: 'i',
    alias: 'inventory-file',
    multiple: true,
    value: 'PATH',
    help: 'inventory file or directory, or a list of hosts: host1,host2,',
    as: 'inventories',
    read: (given: readonly string[] = []) => given,
  },
  limit: {
    type: 'string',
    short: 'l',
    value: 'PATTERN',
    help: 'run on these hosts only; @failed: hosts that failed last, @FILE: patterns from a file',
  },
  tags: {
    type: 'string',
    short: 't',
    multiple: true,
    value: 'TAGS',
    help: 'run only tasks with one of these tags',
    read: commaList,
  },
  'skip-tags': {
    type: 'string',
    multiple: true,
    value: 'TAGS',
    help: 'skip tasks with one of these tags',
    read: commaList,
  },
  resume: {
    type: 'string',
    bare: 'last',
    value: 'RUN',
    help: 'continue the last run that failed or was interrupted, or the one with this name',
  },
  'start-at-task': { type: 'string', value: 'NAME', help: 'start at the task with this name or glob' },
  'list-hosts': { type: 'boolean', help: 'list the hosts of each play and exit' },
  'list-tasks': { type: 'boolean', help: 'list the tasks of each play and exit' },
  'list-tags': { type: 'boolean', help: 'list the tags of each play and exit' },
  'syntax-check': {
    type: 'boolean',
    help: 'check all files and exit; runs code of the project, as compat does',
  },
} as const satisfies Record<string, OptionRow>

const execution = {
  check: { type: 'boolean', short: 'C', help: 'show what would change, and change nothing' },
  diff: { type: 'boolean', short: 'D', help: 'show the differences in changed files' },
  'fail-on-change': { type: 'boolean', help: 'with --check: exit with 3 if something would change' },
  'extra-vars': {
    type: 'string',
    short: 'e',
    multiple: true,
    value: 'VARS',
    help: 'set variables: key=value, YAML, JSON or @FILE',
    as: 'extraVarSources',
    read: (given: readonly string[] = []) => given,
  },
  'template-extra-vars': { type: 'boolean', help: 'evaluate templates in the values of -e, as Ansible does' },
  forks: {
    type: 'string',
    short: 'f',
    value: 'N',
    help: 'number of hosts that run at the same time (50)',
    read: wholeNumber(50),
  },
  step: { type: 'boolean', help: 'ask before each task' },
  'no-prefetch': { type: 'boolean', help: 'read nothing from a host before the turn of its task' },
  'force-handlers': { type: 'boolean', help: 'run notified handlers on failed hosts, too' },
  'flush-cache': { type: 'boolean', help: 'clear the fact cache of ansible.cfg' },
  'module-path': {
    type: 'string',
    short: 'M',
    multiple: true,
    value: 'PATH',
    help: 'more directories of Python modules',
    read: (given: readonly string[] = []) => given.flatMap((paths) => paths.split(':')),
  },
  'lock-wait': {
    type: 'string',
    value: 'SECONDS',
    help: 'seconds to wait for a host that another run has locked (30)',
    as: 'lockWaitSeconds',
    read: wholeNumber(30),
  },
} as const satisfies Record<string, OptionRow>

export const sharding = {
  shard: {
    type: 'string',
    value: 'I/N',
    help: 'run on the Ith of N parts of the selected hosts',
    read: shardNumbers,
  },
  on: {
    type: 'string',
    value: 'kubernetes',
    help: 'run all shards as a Job, through kubectl',
    read: oneOf('kubernetes'),
  },
  shards: { type: 'string', value: 'N', help: 'number of pods of that Job', read: positiveNumber },
  image: { type: 'string', value: 'IMAGE', help: 'container image with this version of tsplay' },
  'kube-context': { type: 'string', value: 'NAME', help: 'context of kubectl (the current one)' },
  namespace: { type: 'string', value: 'NAME', help: 'namespace of the Job (that of the context)' },
  send: {
    type: 'string',
    multiple: true,
    value: 'PATH',
    help: 'send this key, file or directory to the pods, too',
    read: (given: readonly string[] = []) => given,
  },
  'job-patch': { type: 'string', value: 'FILE', help: 'change the Job with this strategic merge patch' },
  'print-manifests': { type: 'boolean', help: 'print the Secret and the Job, and exit' },
} as const satisfies Record<string, OptionRow>

const connectionOptions = {
  user: { type: 'string', short: 'u', value: 'USER', help: 'log in as this user' },
  connection: {
    type: 'string',
    short: 'c',
    value: 'TYPE',
    help: 'ssh (default) or local',
    read: oneOf<string>('ssh', 'smart', 'paramiko', 'local'),
  },
  'private-key': { type: 'string', alias: 'key-file', value: 'FILE', help: 'log in with this key' },
  'ask-pass': { type: 'boolean', short: 'k', help: 'ask for the SSH password' },
  'connection-password-file': {
    type: 'string',
    alias: 'conn-pass-file',
    value: 'FILE',
    help: 'read the SSH password from a file, or from standard input: -',
  },
  'ssh-common-args': {
    type: 'string',
    value: 'ARGS',
    help: "options of ssh: '-o ProxyJump=bastion'",
    read: sshArguments,
  },
  'ssh-extra-args': {
    type: 'string',
    value: 'ARGS',
    help: 'more options of ssh; --ssh-common-args takes precedence',
    read: sshArguments,
  },
  'scp-extra-args': { type: 'string', value: 'ARGS', help: 'no effect: files go over the SSH session' },
  'sftp-extra-args': { type: 'string', value: 'ARGS', help: 'no effect, likewise' },
  timeout: {
    type: 'string',
    short: 'T',
    value: 'SECONDS',
    help: 'seconds to wait for a connection (20)',
    as: 'connectTimeoutMs',
    read: seconds,
  },
  'keep-connections': {
    type: 'string',
    value: 'SECONDS',
    help: 'keep connections open for the next run; 0: close those that are kept',
    as: 'keepConnectionsSeconds',
    read: keepAliveSeconds,
  },
  'host-key-checking': {
    type: 'string',
    value: 'POLICY',
    help: 'strict (default), accept-new or off',
    as: 'hostKeyPolicy',
    read: oneOf('strict', 'accept-new', 'off'),
  },
} as const satisfies Record<string, OptionRow>

const becomeOptions = {
  become: { type: 'boolean', short: 'b', help: 'run tasks as another user' },
  'become-user': { type: 'string', value: 'USER', help: 'the user for --become (root)' },
  'become-method': {
    type: 'string',
    value: 'METHOD',
    help: `${becomeMethods.join(', ')} (default: sudo)`,
    read: (given: string | undefined, name: string, problems: Diagnostic[]) =>
      oneOf<string>(...becomeMethods)(given && shortPluginName(given), name, problems),
  },
  'ask-become-pass': { type: 'boolean', short: 'K', help: 'ask for the password of sudo, su or doas' },
  'become-password-file': {
    type: 'string',
    alias: 'become-pass-file',
    value: 'FILE',
    help: 'read that password from a file, or from standard input: -',
  },
} as const satisfies Record<string, OptionRow>

const output = {
  output: {
    type: 'string',
    value: 'FORMAT',
    help: 'auto (default), tty, plain or jsonl',
    read: (given: string | undefined, name: string, problems: Diagnostic[]) =>
      oneOf('auto', 'tty', 'plain', 'jsonl')(given, name, problems) ?? 'auto',
  },
  verbose: {
    type: 'boolean',
    short: 'v',
    multiple: true,
    help: 'show all tasks; -vv adds results, and live output with --output plain',
    as: 'verbosity',
    read: (given: readonly boolean[] = []) => given.length,
  },
  report: {
    type: 'string',
    multiple: true,
    value: 'TYPE=FILE',
    help: 'write a report after the run: html, junit or trace',
    as: 'reports',
    read: reportFiles,
  },
  journal: {
    type: 'string',
    value: 'DIRECTORY',
    help: 'where to record the run (~/.local/state/tsplay/journal), or none',
  },
  version: { type: 'boolean', help: 'print the version' },
  help: { type: 'boolean', short: 'h', help: 'print this page' },
} as const satisfies Record<string, OptionRow>

/** The options that map to fields of `AppOptions`. */
export const runOptions = {
  ...selection,
  ...execution,
  ...sharding,
  ...connectionOptions,
  ...becomeOptions,
  ...output,
}

export const optionTable = { ...runOptions, ...vaultOptions }

/** The sections of `tsplay help options`. */
export const optionGroups = {
  'Hosts and tasks': selection,
  Run: execution,
  'Large fleets': sharding,
  SSH: connectionOptions,
  'Become another user': becomeOptions,
  Vault: vaultOptions,
  Output: output,
} as const
