import { existsSync } from 'node:fs'
import { isIPv4 } from 'node:net'
import { dirname, resolve } from 'node:path'
import { optionGroups, optionTable } from '../../app/options/option-table.js'
import { readOptions } from '../../app/options/options.js'
import { usage } from '../../errors.js'
import { exitCodes } from '../../exit-codes.js'
import { replaceFile } from '../../replace-file.js'
import type { Ask } from '../../transport/transport.js'
import { parseArguments } from '../arguments.js'
import { defaultInventory, inventoryOption } from '../default-inventory.js'
import { optionLines } from '../help.js'
import { initRun } from './init-from.js'
import {
  type Destination,
  existingKey,
  hostLine,
  loginVariables,
  parseDestination,
  savedOptions,
} from './init-login.js'
import { clusterName } from './init-name.js'
import type { CommandContext } from './options.js'

/** The version of the examples. A channel would let any later run upgrade the cluster. */
const defaultRelease = 'v1.37.4+k3s1'

const initOptions = {
  from: {
    type: 'string',
    value: 'HOST',
    help: 'read a running cluster through this server',
  },
  server: {
    type: 'string',
    multiple: true,
    value: 'HOST',
    help: 'a server of a new cluster; 10.0.0.[11:13] means three',
  },
  agent: { type: 'string', multiple: true, value: 'HOST', help: 'an agent of a new cluster' },
  'k3s-version': { type: 'string', value: 'VERSION', help: `the version of k3s (${defaultRelease})` },
  'kubeadm-version': {
    type: 'string',
    value: 'VERSION',
    help: 'use kubeadm, with this version of Kubernetes',
  },
  distribution: { type: 'string', value: 'NAME', help: 'k3s or kubeadm (k3s)' },
  'api-vip': {
    type: 'string',
    value: 'ADDRESS',
    help: 'a free address in the subnet of the servers, which they share for the API',
  },
} as const

const { become: _become, 'become-user': _becomeUser, ...becomeOptions } = optionGroups['Become another user']
const { help, verbose, output, 'extra-vars': extraVars } = optionTable
const login = { ...optionGroups.SSH, ...becomeOptions, 'extra-vars': extraVars, verbose, output }
export const initTable = { ...initOptions, ...login, help } as const

const loginRows = (areSaved: boolean) =>
  Object.fromEntries(Object.entries(login).filter(([name]) => name in savedOptions === areSaved))

const page = (): string => `Usage: tsplay init [--server HOST]... [--agent HOST]... [OPTIONS] [FILE]
       tsplay init --from HOST [OPTIONS] [FILE]

Write an inventory (FILE: inventory.yaml) for a new cluster, or for a running
cluster of k3s or kubeadm. Without --server and --from, tsplay asks.
Each HOST is [USER@]HOST[:PORT].

  tsplay init --server debian@10.0.0.11 --private-key ~/.ssh/shop

${optionLines({ Cluster: initOptions, 'Login, saved in the inventory': loginRows(true), 'Only with --from': loginRows(false) })}
`

const keyHint = '--private-key FILE names the SSH key; the inventory is the last argument'

interface InitContext extends CommandContext {
  readonly ask: Ask
  /** Runs a playbook. */
  readonly run?: (request: ReturnType<typeof initRun>) => Promise<number>
}

/** Implements `tsplay init`: writes an inventory that is ready for preflight.yaml. @throws InputError if the file exists */
export async function initCommand(
  argv: readonly string[],
  { stdout, stderr, cwd, ask, run }: InitContext,
): Promise<number> {
  const { values, positionals } = parseArguments('tsplay init', argv, initTable, {
    i: keyHint,
    'ssh-key': keyHint,
    'identity-file': keyHint,
  })
  if (values.help) {
    stdout.write(page())
    return exitCodes.ok
  }
  const [file = defaultInventory, ...others] = positionals
  if (others.length > 0)
    throw usage(`unexpected arguments: ${others.join(' ')}`, 'tsplay init --server HOST [FILE]')
  const path = resolve(cwd, file)
  if (existsSync(path)) throw usage(`${file} exists`, 'name another file: tsplay init FILE')
  if (!existsSync(dirname(path))) throw usage(`the directory of ${file} does not exist`)
  const { from, ...rest } = values
  const unused = Object.keys(rest).find((name) =>
    Object.hasOwn(from === undefined ? loginRows(false) : initOptions, name),
  )
  if (unused !== undefined)
    throw usage(`--${unused} ${from === undefined ? 'needs' : 'cannot be used with'} --from`)
  if (from !== undefined) return run!(initRun(from, path, rest, cwd))
  // Checks the values of the login options.
  readOptions(rest, [])
  const key = rest['private-key'] && existingKey(rest['private-key'], cwd)
  const promptUser = async (question: string): Promise<string> =>
    ask(question, { private: false }).catch((error: Error) => {
      throw usage(`no servers given: ${error.message}`, 'tsplay init --server 10.0.0.11 --agent 10.0.0.21')
    })
  const isInteractive = values.server === undefined
  const servers = parseHosts(
    values.server ?? [await promptUser('Servers (names or addresses, with spaces between them)')],
  )
  if (servers.length === 0) throw usage('a cluster needs at least one server', 'tsplay init --server HOST')
  const agents = parseHosts(
    values.agent ?? (isInteractive ? [await promptUser('Agents (none: press Enter)')] : []),
  )
  const hosts = [...servers, ...agents]
  const user =
    values.user ??
    hosts.find((each) => each.user)?.user ??
    (isInteractive ? await promptUser('User to log in as (root: press Enter)') : '')
  const release = await releaseLines(values, () =>
    ask('Version of Kubernetes, such as v1.37.2', { private: false }),
  )
  const duplicate = agents.find((agent) => servers.some((server) => addressOf(server) === addressOf(agent)))
  if (duplicate !== undefined) throw usage(`${duplicate.host} cannot be a server and an agent`)
  const isMultiServer = servers.length > 1 || servers[0]!.host.includes('[')
  const vipQuestion = 'A free address for the API that survives a failed server (none: press Enter)'
  const vip = (
    values['api-vip'] ?? (isInteractive && isMultiServer ? await promptUser(vipQuestion) : '')
  ).trim()
  if (vip !== '' && (!isIPv4(vip) || hosts.some(({ host }) => host === vip)))
    throw usage(`'${vip}' is not a free IPv4 address`, 'choose one in the subnet of the servers')
  const vipHint = isMultiServer
    ? '    # A free address in the subnet of the servers keeps the API available if one fails:\n    # api_vip: ADDRESS\n'
    : ''
  const text =
    inventoryText(servers, agents, user || 'root', [
      ...Object.entries(loginVariables({ ...rest, user: undefined, 'private-key': key })).map(
        ([name, value]) => `${name}: ${JSON.stringify(value)}`,
      ),
      `cluster_context: ${clusterName(
        path,
        servers.map(({ host }) => host),
      )}`,
      ...release,
    ]) + (vip ? `    api_vip: ${vip}\n` : vipHint)
  // The file may have appeared during the questions.
  if (existsSync(path)) throw usage(`${file} exists`, 'name another file')
  replaceFile(path, text, { mode: 0o666 })
  if (servers.length === 2)
    stderr.write('warning: a cluster of two servers stops if one of them fails: use one server or three\n')
  const option = inventoryOption(file, cwd)
  stdout.write(`Created ${file}. Next:
  tsplay plan${option}    # check the hosts and show the plan; changes nothing
  tsplay apply${option}   # show the plan, ask, and build the cluster
`)
  return exitCodes.ok
}

const kubeadm = 'distribution: kubeadm'

/** Returns the inventory lines that set the distribution and its release. */
async function releaseLines(
  given: Readonly<Partial<Record<'distribution' | 'k3s-version' | 'kubeadm-version', string | undefined>>>,
  askRelease: () => Promise<string>,
): Promise<string[]> {
  const { 'k3s-version': k3sVersion, 'kubeadm-version': kubeadmVersion } = given
  const distribution = given.distribution ?? (kubeadmVersion === undefined ? 'k3s' : 'kubeadm')
  if (!['k3s', 'kubeadm'].includes(distribution))
    throw usage(`--distribution must be k3s or kubeadm, not '${distribution}'`)
  if ((distribution === 'k3s' ? kubeadmVersion : k3sVersion) !== undefined)
    throw usage(`a ${distribution} cluster takes its version from --${distribution}-version`)
  if (distribution === 'k3s')
    return [
      `k3s_version: ${JSON.stringify((k3sVersion ?? defaultRelease).replace(/^v?(\d+\.\d+\.\d+)$/, 'v$1+k3s1'))}`,
    ]
  const release = (kubeadmVersion ?? (await askRelease().catch(() => ''))).trim()
  if (!/^v?1\.\d+\.\d+\S*$/.test(release))
    throw usage('kubeadm needs a Kubernetes version', 'add --kubeadm-version v1.37.2')
  return [kubeadm, `kubeadm_version: ${JSON.stringify(release.replace(/^v?/, 'v'))}`]
}

const addressOf = ({ host, port = 22 }: Destination): string => `${host} ${port}`

function parseHosts(written: readonly string[]): Destination[] {
  const hosts = written
    .flatMap((text) => text.split(/[\s,]+/))
    .filter(Boolean)
    .map(parseDestination)
  return [...new Map(hosts.map((each) => [addressOf(each), each])).values()]
}

function inventoryText(
  servers: readonly Destination[],
  agents: readonly Destination[],
  user: string,
  settings: readonly string[],
): string {
  const list = (names: readonly Destination[]): string =>
    names.length === 0
      ? ' {}'
      : `\n${names.map((name) => `        ${hostLine(name, [...servers, ...agents], user)}`).join('\n')}`
  return `# tsplay apply -i THIS_FILE
${settings.includes(kubeadm) ? 'kubernetes' : 'k3s_cluster'}:
  children:
    server:
      hosts:${list(servers)}
    agent:
      hosts:${list(agents)}
  vars:
    ansible_user: ${JSON.stringify(user)}
${user === 'root' ? '' : '    ansible_become: true\n'}    ${settings.join('\n    ')}
`
}
