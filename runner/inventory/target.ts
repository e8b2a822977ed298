import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { EvaluationError, type Scope } from '../expression/index.js'
import { Secret } from '../secrets/secret.js'
import {
  type Become,
  type BecomeMethod,
  becomeMethods,
  defaultConnection,
  type HostKeyPolicy,
  shortPluginName,
  type Target,
} from '../transport/transport.js'
import { parseSshArgs, type SshArgs } from './ssh-args.js'
import { readBoolean, readSecret, readText, toPort } from './values.js'

/** Connection settings from options and keywords. As in Ansible, host variables override them. */
export interface TargetOptions {
  readonly user?: string | undefined
  readonly port?: unknown
  readonly connection?: string | undefined
  readonly privateKey?: string | undefined
  readonly password?: Secret | undefined
  /** Defaults for `ansible_ssh_common_args` and `ansible_ssh_extra_args`, in ssh command-line syntax. */
  readonly sshCommonArgs?: string | undefined
  readonly sshExtraArgs?: string | undefined
  /** `ssh_args` from ansible.cfg. */
  readonly sshArgs?: string | undefined
  readonly hostKeyPolicy?: HostKeyPolicy | undefined
  /** False if ansible.cfg disables host key checking. A host variable can override it. */
  readonly checksHostKeys?: boolean
  readonly connectTimeoutMs?: number | undefined
}

/**
 * Builds the connection target of a host from its variables (`ansible_host`, `ansible_port`, `ansible_user`, …).
 * Settings that neither the variables nor the options define are left to ~/.ssh/config.
 * @throws EvaluationError if a variable is invalid
 */
export function targetOf(name: string, scope: Scope, options: TargetOptions = {}): Target {
  const args = sshArgs(scope, options)
  const port = readText(scope, 'ansible_port', 'ansible_ssh_port') ?? options.port
  const policy = policyOf(scope, options)
  return {
    name,
    connection: connectionOf(name, scope, options),
    address: bareAddress(readText(scope, 'ansible_host', 'ansible_ssh_host') ?? name),
    port: port === undefined || port === null ? undefined : toPort(port, `the port of ${name}`),
    user: readText(scope, 'ansible_user', 'ansible_ssh_user') ?? options.user,
    identityFiles: identityFiles(scope, options),
    password:
      readSecret(scope, 'ansible_password', 'ansible_ssh_pass', 'ansible_ssh_password') ?? options.password,
    hostKeyPolicy: policy,
    ...(!policy && checksKeys(scope) && { demandsKnownKey: true }),
    hopHostKeyPolicy: options.hostKeyPolicy ?? (options.checksHostKeys === false ? 'off' : undefined),
    connectTimeoutMs: timeoutOf(scope) ?? options.connectTimeoutMs,
    sshArgs: args.lines,
    configFile: args.configFile,
  }
}

/** Strips the brackets around an IPv6 address. */
function bareAddress(address: string): string {
  return /^\[([0-9A-Fa-f:.]+(?:%[\w.-]+)?)\]$/.exec(address)?.[1] ?? address
}

export { becomeMethods }

/** Become settings from options and keywords. */
export interface BecomeOptions {
  readonly become?: boolean | undefined
  readonly user?: string | undefined
  readonly method?: string | undefined
  readonly password?: Secret | string | undefined
}

/**
 * Returns the become settings, or undefined if become is off. The host's `ansible_become…` variables override keywords.
 * @throws EvaluationError for an unsupported method
 */
export function becomeOf(scope: Scope, options: BecomeOptions = {}): Become | undefined {
  if (!(readBoolean(scope, 'ansible_become') ?? options.become)) return undefined
  for (const name of ['ansible_become_flags', 'ansible_become_exe'])
    if (readText(scope, name)) throw new EvaluationError(`${name} is not supported`, undefined, 'remove it')
  const method = shortPluginName(readText(scope, 'ansible_become_method') ?? options.method ?? 'sudo')
  if (!isMethod(method))
    throw new EvaluationError(
      `the become method ${method} is not supported`,
      undefined,
      `use one of ${becomeMethods.join(', ')}`,
    )
  const given = options.password
  const password =
    readSecret(scope, 'ansible_become_password', 'ansible_become_pass', `ansible_${method}_pass`) ??
    (typeof given === 'string' ? new Secret(given) : given)
  return { method, user: readText(scope, 'ansible_become_user') ?? options.user ?? 'root', password }
}

function isMethod(method: string): method is BecomeMethod {
  return (becomeMethods as readonly string[]).includes(method)
}

function sshArgs(scope: Scope, options: TargetOptions): SshArgs {
  const texts = [
    readText(scope, 'ansible_ssh_args') ?? options.sshArgs,
    readText(scope, 'ansible_ssh_common_args') ?? options.sshCommonArgs,
    readText(scope, 'ansible_ssh_extra_args') ?? options.sshExtraArgs,
  ]
  return parseSshArgs(texts.filter((text) => text !== undefined).join(' '))
}

function connectionOf(name: string, scope: Scope, options: TargetOptions): Target['connection'] {
  const wanted = readText(scope, 'ansible_connection') ?? options.connection
  if (wanted === undefined) return defaultConnection(name, (key) => readText(scope, key))
  if (wanted === 'local' || wanted === 'ansible.builtin.local') return 'local'
  if (/^(?:ssh|smart|paramiko|paramiko_ssh|ansible\.builtin\.ssh)$/.test(wanted)) return 'ssh'
  throw new EvaluationError(`the connection ${wanted} is not supported`, undefined, 'use ssh or local')
}

/** A relative path starts in the current directory, as in Ansible. If the key is not there, it may be beside the inventory. */
function identityFiles(scope: Scope, options: TargetOptions): string[] {
  const keyFile = readText(scope, 'ansible_ssh_private_key_file', 'ansible_private_key_file')
  if (keyFile === undefined) return options.privateKey === undefined ? [] : [options.privateKey]
  if (/^[/~]/.test(keyFile) || existsSync(keyFile)) return [keyFile]
  const beside = resolve(readText(scope, 'inventory_dir') ?? '.', keyFile)
  return [existsSync(beside) ? beside : keyFile]
}

const checksKeys = (scope: Scope): boolean | undefined =>
  readBoolean(scope, 'ansible_ssh_host_key_checking', 'ansible_host_key_checking')

/** Returns the host key policy. `ansible_host_key_checking: false` means `off`, and the command line overrides it. */
function policyOf(scope: Scope, options: TargetOptions): HostKeyPolicy | undefined {
  if (options.hostKeyPolicy) return options.hostKeyPolicy
  return (checksKeys(scope) ?? options.checksHostKeys) === false ? 'off' : undefined
}

function timeoutOf(scope: Scope): number | undefined {
  const text = readText(scope, 'ansible_ssh_timeout', 'ansible_timeout')
  if (text === undefined) return undefined
  if (/^[0-9]+$/.test(text) && Number(text) > 0) return Number(text) * 1000
  throw new EvaluationError(`ansible_timeout: ${text} is not a number of seconds`)
}
