import type { ApplyHost } from '../../../../runner/library/api.js'
import { addressOf, member } from './given.js'

export const threeServers = ['s1', 's2', 's3']
export const identity = (name: string) => ({ name, addresses: [addressOf(name)], server: true })

/** Returns a fake server that mocks etcd's HTTP gateway, to simulate failures that a real etcd cannot produce on demand. */
export function server({ down = [] as string[], removes = true } = {}) {
  let members = threeServers.map((name) => member(name))
  const requests: string[] = []
  const url = (address: string, port: number) => `https://${address}:${port}`
  const reply = ({ body, vars }: { body: string; vars: Record<string, string> }) => {
    if (body.includes('sleep "$pause"')) return ''
    if (body.includes('member/list'))
      return JSON.stringify({
        members: members.map(({ id, name, address }) => ({
          ID: id,
          name,
          peerURLs: [url(address, 2380)],
          clientURLs: [url(address, 2379)],
        })),
      })
    if (body.includes('/health"'))
      return members
        .map(({ name, address }) => `${url(address, 2379)} {"health":"${!down.includes(name)}"}`)
        .join('\n')
    requests.push(vars.body ?? vars.words?.replace(/^'delete' 'nodes' '(\w+)'.*/, 'delete $1') ?? '')
    if (vars.body === undefined) return 'node "a" deleted'
    if (removes) members = members.filter(({ id }) => !vars.body!.includes(id))
    return '{"error":"etcdserver: request timed out"}'
  }
  const run = async (script: never) => ({
    code: 0,
    stdout: Buffer.from(reply(script)),
    stderr: Buffer.alloc(0),
  })
  return { host: { run, query: run } as unknown as ApplyHost, requests }
}
