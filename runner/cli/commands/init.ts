import { existsSync, writeFileSync } from 'node:fs'
import { isIPv4, isIPv6 } from 'node:net'
import { resolve } from 'node:path'
import { usage } from '../../errors.js'
import { type ExitCode, exitCodes } from '../../exit-codes.js'
import type { Ask } from '../../transport/transport.js'
import { parseArguments } from '../arguments.js'
import type { CommandWorld } from './options.js'

const table = {
  server: { type: 'string', multiple: true },
  agent: { type: 'string', multiple: true },
  user: { type: 'string', short: 'u' },
  'k3s-version': { type: 'string' },
  'api-vip': { type: 'string' },
  help: { type: 'boolean', short: 'h' },
} as const

const page = `Usage: tsplay init [--server HOST]... [--agent HOST]... [--user USER]
                   [--k3s-version VERSION] [--api-vip ADDRESS] [FILE]

Write an inventory for a k3s cluster (FILE: inventory.yaml). HOST is a name or an
address; 10.0.0.[11:13] means three. Without --server, tsplay asks. ADDRESS is a
free address in the subnet of the servers, which they share for the API.
`

/** `tsplay init`: an inventory that is ready for preflight.yaml. @throws InputError; a file that exists stays as it is */
export async function initCommand(
  argv: readonly string[],
  { stdout, stderr, cwd, ask }: CommandWorld & { readonly ask: Ask },
): Promise<ExitCode> {
  const { values, positionals } = parseArguments('tsplay init', argv, table)
  if (values.help) {
    stdout.write(page)
    return exitCodes.ok
  }
  const [file = 'inventory.yaml', ...others] = positionals
  if (others.length > 0)
    throw usage(`unexpected arguments: ${others.join(' ')}`, 'tsplay init --server HOST [FILE]')
  const path = resolve(cwd, file)
  if (existsSync(path)) throw usage(`${file} exists`, 'name another file: tsplay init FILE')
  const answer = async (question: string): Promise<string> =>
    ask(question, { private: false }).catch((error: Error) => {
      throw usage(`no servers given: ${error.message}`, 'tsplay init --server 10.0.0.11 --agent 10.0.0.21')
    })
  const isAsking = values.server === undefined
  const servers = hosts(
    values.server ?? [await answer('Servers (names or addresses, with spaces between them)')],
  )
  if (servers.length === 0) throw usage('a cluster needs at least one server', 'tsplay init --server HOST')
  const agents = hosts(values.agent ?? (isAsking ? [await answer('Agents (none: press Enter)')] : []))
  const user = values.user ?? (isAsking ? await answer('User to log in as (root: press Enter)') : '')
  const twice = agents.find((host) => servers.includes(host))
  if (twice !== undefined) throw usage(`${twice} cannot be a server and an agent`)
  const areSeveral = servers.length > 1 || servers[0]!.includes('[')
  const vipQuestion = 'A free address for the API that survives a failed server (none: press Enter)'
  const vip = (values['api-vip'] ?? (isAsking && areSeveral ? await answer(vipQuestion) : '')).trim()
  if (vip !== '' && (!isIPv4(vip) || [...servers, ...agents].includes(vip)))
    throw usage(`'${vip}' is not a free IPv4 address`, 'choose one in the subnet of the servers')
  const offer = areSeveral
    ? '    # A free address in the subnet of the servers keeps the API available if one fails:\n    # api_vip: ADDRESS\n'
    : ''
  const text =
    inventoryText(servers, agents, user || 'root', values['k3s-version']) +
    (vip ? `    api_vip: ${vip}\n` : offer)
  writeFileSync(path, text, { flag: 'wx' })
  if (servers.length === 2)
    stderr.write('warning: a cluster of two servers stops if one of them fails: use one server or three\n')
  stdout.write(`Created ${file}. Next:
  tsplay -i ${file} preflight.yaml   # check the hosts, change nothing
  tsplay -i ${file} cluster.yaml     # build the cluster
`)
  return exitCodes.ok
}

function hosts(written: readonly string[]): string[] {
  const names = written.flatMap((text) => text.split(/[\s,]+/)).filter(Boolean)
  const wrong = names.find((name) => !isIPv6(name) && !/^(?!-)(?:[\w.-]|\[\w+:\w+\])+$/.test(name))
  if (wrong !== undefined) throw usage(`'${wrong}' is not a host name or address`)
  return [...new Set(names)]
}

function inventoryText(
  servers: readonly string[],
  agents: readonly string[],
  user: string,
  version: string | undefined,
): string {
  const list = (names: readonly string[]): string =>
    names.length === 0 ? ' {}' : `\n${names.map((name) => `        ${JSON.stringify(name)}:`).join('\n')}`
  const release = version === undefined ? 'k3s_channel: stable' : `k3s_version: ${JSON.stringify(version)}`
  return `# tsplay -i THIS_FILE cluster.yaml
k3s_cluster:
  children:
    server:
      hosts:${list(servers)}
    agent:
      hosts:${list(agents)}
  vars:
    ansible_user: ${JSON.stringify(user)}
${user === 'root' ? '' : '    ansible_become: true\n'}    ${release}
`
}
