import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { parse } from 'yaml'
import { type Reply, request } from '../k3s/src/core/http.js'
import type { Lab } from '../lab.js'

/** Monitors etcd while playbooks run and fail. */
export interface EtcdWatch {
  /**
   * Asserts that etcd has quorum and has lost no data: some server returns the previous write and accepts a new one, and all
   * known voters still vote. Nothing is asserted until the first write succeeds. `round` must be unique, and calls are serialized.
   * Polls for up to `timeout` ms: an election or a server start takes seconds, whereas a lost quorum never recovers.
   */
  expectHealthy(round: string, timeout?: number): Promise<void>
  /** Stops expecting a deliberately removed server to be a voter. */
  forget(server: string): void
}

interface Namespace {
  metadata: { labels?: { round?: string } }
}
interface Nodes {
  items: { metadata: { name: string }; status: { conditions: { type: string; status: string }[] } }[]
}
interface Kubeconfig {
  users: [{ user: Record<'client-certificate-data' | 'client-key-data', string> }]
}

const namespaces = '/api/v1/namespaces'

/**
 * Calls the Kubernetes API directly, because the tests cut SSH connections, and because a request is fast enough to run after
 * every cut. The test data is a label on the namespace `precious`.
 */
export const watchEtcd = (lab: Lab, servers: readonly string[]): EtcdWatch => {
  /** The values that etcd may contain: the last acknowledged write and any later unacknowledged ones. */
  let written: string[] = []
  const voters = new Set<string>()

  /** @throws if the server does not answer or has no admin kubeconfig yet */
  const call = async (name: string, method: string, path: string, body?: unknown): Promise<Reply> => {
    const { root, address } = lab.hosts.find((host) => host.name === name)!
    const { users } = parse(readFileSync(join(root, 'etc/rancher/k3s/k3s.yaml'), 'utf8')) as Kubeconfig
    const pem = (field: keyof (typeof users)[0]['user']) =>
      Buffer.from(users[0].user[field], 'base64').toString('utf8')
    const [cert, key] = [pem('client-certificate-data'), pem('client-key-data')]
    const url = `https://${address}:6443${path}`
    return request(url, { method, body, ca: null, cert, key, timeoutMs: 5000 })
  }

  /** Writes `round` through a server and returns the previous value, or undefined on failure. */
  const rewrite = async (name: string, round: string): Promise<string | undefined> => {
    const metadata = { name: 'precious', labels: { round } }
    try {
      const old = await call(name, 'GET', `${namespaces}/precious`)
      if (old.status === 404 && written.length === 0) {
        const object = { apiVersion: 'v1', kind: 'Namespace', metadata }
        return (await call(name, 'POST', namespaces, object)).status === 201 ? round : undefined
      }
      if (old.status === 404) return 'nothing: it is lost'
      if (old.status !== 200) return undefined
      const response = await call(name, 'PATCH', `${namespaces}/precious`, { metadata })
      if (response.status !== 200) return undefined
      return (JSON.parse(old.text) as Namespace).metadata.labels?.round
    } catch {
      return undefined
    }
  }

  const currentVoters = async (): Promise<string[]> => {
    for (const name of servers) {
      const reply = await call(name, 'GET', '/api/v1/nodes').catch(() => undefined)
      if (reply?.status !== 200) continue
      return (JSON.parse(reply.text) as Nodes).items
        .filter(({ status }) =>
          status.conditions.some((it) => it.type === 'EtcdIsVoter' && it.status === 'True'),
        )
        .map(({ metadata }) => metadata.name)
    }
    return []
  }

  const check = async (round: string, timeout: number): Promise<void> => {
    const pollOptions = { timeout, interval: 100 }
    const expected = [...written]
    const rewriteOnAnyServer = async (): Promise<string> => {
      for (const name of servers) {
        const previousRound = await rewrite(name, round)
        if (previousRound !== undefined) return previousRound
      }
      return 'no server answers'
    }
    if (expected.length === 0) {
      if ((await rewriteOnAnyServer()) !== 'no server answers') written = [round]
      return
    }
    written = [...expected, round]
    await expect.poll(rewriteOnAnyServer, pollOptions).toMatch(new RegExp(`^(${written.join('|')})$`))
    written = [round]
    await expect.poll(currentVoters, pollOptions).toEqual(expect.arrayContaining([...voters]))
    for (const voter of await currentVoters()) voters.add(voter)
  }
  let last = Promise.resolve()
  const expectHealthy = (round: string, timeout = 60_000): Promise<void> => {
    last = last.catch(() => undefined).then(() => check(round, timeout))
    return last
  }
  return { expectHealthy, forget: (server) => void voters.delete(server) }
}
