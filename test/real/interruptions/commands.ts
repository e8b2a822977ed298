import { randomUUID } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { isKubeadm } from '../driver/cluster.js'
import { secretPart, serverToken } from '../k3s/tokens.js'
import type { LossyCluster } from '../losses/cluster.js'
import { sourceSettings } from '../network/lists.js'
import { contextOf, latestBackup } from '../shared/backups.js'
import { playbook } from '../shared/random/tsplay.js'
import { onEach, type Values } from './state.js'

/** A command that is ready to run. */
export interface Prepared {
  readonly words: readonly string[]
  /** Reads what only this command changes. The values are the same in each round. */
  effect?(): Promise<Values>
  /** The command with other arguments, and the effect of these. Without an effect, they ask for the state at the start. */
  readonly other?: { readonly words: readonly string[]; readonly effect?: Values }
}

export interface Command {
  readonly servers: 1 | 3
  /** Matches the summary of a diagnosis that names the operation. */
  readonly named: RegExp
  /** Set if `prepare` needs no cluster. */
  readonly isFirst?: true
  /** Takes a new cluster, or one on which the command has succeeded, to the state at the start. */
  prepare(cluster: LossyCluster): Promise<Prepared>
}

export const agents = ['agent-1', 'agent-2']

/** Reads values, and later tells whether each of them is still the same. */
async function changesOf(read: () => Promise<Values>): Promise<() => Promise<Values>> {
  const before = await read()
  const verdict = (name: string, value: string) => value && (value === before[name] ? 'same' : 'new')
  return async () =>
    Object.fromEntries(Object.entries(await read()).map(([name, value]) => [name, verdict(name, value)]))
}

const hasNode = async (cluster: LossyCluster, host: string) =>
  (await cluster.kubectl('get nodes -o name')).includes(host)

const scale = (replicas: number) => playbook('scale', 'pool=agent', `replicas=${replicas}`)
const joining = /join .*is unfinished|no node has been set up/
const removal = /removal .*is unfinished/

const joinOf = (servers: 1 | 3, host: string): Command => ({
  servers,
  named: joining,
  async prepare(cluster) {
    await cluster.play('remove-node', `node=${host}`)
    await cluster.reinstall([host])
    return { words: playbook('cluster') }
  },
})

const removalOf = (servers: 1 | 3, host: string): Command => ({
  servers,
  named: removal,
  async prepare(cluster) {
    if (!(await hasNode(cluster, host))) await cluster.play('cluster')
    return { words: playbook('remove-node', `node=${host}`), other: { words: playbook('cluster') } }
  },
})

const rejoinOf = (servers: 1 | 3, host: string): Command => ({
  servers,
  named: new RegExp(`${removal.source}|${joining.source}`),
  prepare: async (cluster) => ({
    words: playbook('reset', `cluster_reset_nodes=${host}`, 'cluster_reset_rejoin=true'),
    effect: await changesOf(() =>
      onEach(
        cluster,
        [cluster.servers[0]!],
        `${cluster.kubectlCommand} get node ${host} -o jsonpath={.metadata.uid}`,
      ),
    ),
  }),
})

const creationOf = (servers: 1 | 3): Command => ({
  servers,
  named: joining,
  isFirst: true,
  async prepare(cluster) {
    await cluster.reinstall(cluster.hosts)
    return { words: playbook('cluster') }
  },
})

const upgradeOf = (servers: 1 | 3): Command => ({
  servers,
  named: /upgrade is unfinished/,
  isFirst: true,
  async prepare(cluster) {
    const select = (release: string) =>
      cluster.set({ k3s_version: release, airgap_dir: join(cluster.lab.dir, 'k3s', release) })
    await cluster.create(cluster.servers, agents)
    select(cluster.lab.releases[1]!)
    return { words: playbook('upgrade') }
  },
})

const tokenOf = (servers: 1 | 3): Command => ({
  servers,
  named: /token is unfinished/,
  async prepare(cluster) {
    const tokens = {
      former: secretPart(await serverToken(cluster)),
      given: randomUUID(),
      other: randomUUID(),
    }
    const wordsFor = (name: keyof typeof tokens) => {
      writeFileSync(join(cluster.dir, name), tokens[name])
      return playbook('token', `new_token_file=${join(cluster.dir, name)}`)
    }
    const accepted = Object.entries(tokens).map(
      ([name, token]) => `! K3S_TOKEN=${token} k3s secrets-encrypt status >/dev/null || echo ${name}`,
    )
    return {
      words: wordsFor('given'),
      effect: () => onEach(cluster, cluster.servers, accepted.join('\n')),
      other: {
        words: wordsFor('other'),
        effect: Object.fromEntries(cluster.servers.map((host) => [host, 'other'])),
      },
    }
  },
})

const certificatesOf = (servers: 1 | 3): Command => ({
  servers,
  named: /certificates is unfinished/,
  prepare: async (cluster) => ({
    words: playbook('certificates', 'rotate=true'),
    effect: await changesOf(() =>
      isKubeadm(cluster)
        ? onEach(
            cluster,
            cluster.servers,
            'openssl s_client -connect 127.0.0.1:6443 </dev/null | openssl x509',
          )
        : onEach(cluster, cluster.hosts, 'cksum /var/lib/rancher/k3s/agent/client-kubelet.key'),
    ),
  }),
})

/** A server refuses this request for seconds after its start. */
const encryptionStatus =
  'for _ in $(seq 20); do k3s secrets-encrypt status -o json && break; systemctl is-active -q k3s || break; sleep 1; done'

const encryptionOf = (servers: 1 | 3): Command => ({
  servers,
  named: /Secrets is unfinished/,
  prepare: async (cluster) => ({
    words: playbook('secrets-encryption', 'rotate=true'),
    effect: await changesOf(() => onEach(cluster, cluster.servers, encryptionStatus)),
  }),
})

const restoreOf = (servers: 1 | 3): Command => ({
  servers,
  named: /restore is unfinished/,
  async prepare(cluster) {
    await cluster.play('backup', 'sqlite=stop')
    await cluster.kubectl('create namespace later')
    return {
      words: playbook('restore', `backup=${latestBackup(cluster)}`, `confirm=${contextOf(cluster)}`),
      effect: () => onEach(cluster, cluster.servers, `${cluster.kubectlCommand} get namespace later -o name`),
    }
  },
})

/** The commands that change a cluster. Those with `-ha` or `-server` have three servers. */
export const commands = {
  create: creationOf(1),
  join: joinOf(1, 'agent-2'),
  'scale-up': {
    servers: 1,
    named: joining,
    async prepare(cluster) {
      await cluster.play('scale', 'pool=agent', 'replicas=1')
      return { words: scale(2), other: { words: scale(1) } }
    },
  },
  'scale-down': {
    servers: 1,
    named: removal,
    async prepare(cluster) {
      if (!(await hasNode(cluster, 'agent-2'))) await cluster.play('scale', 'pool=agent', 'replicas=2')
      return { words: scale(1), other: { words: scale(2) } }
    },
  },
  remove: removalOf(1, 'agent-2'),
  rejoin: rejoinOf(1, 'agent-2'),
  // The first host of the pool is its spare.
  'rejoin-sized': {
    ...rejoinOf(1, 'agent-2'),
    async prepare(cluster) {
      await cluster.reinstall(['server-3'])
      cluster.setAgents(['server-3', ...agents])
      cluster.set({ cluster_pool_sizes: { agent: 2 } })
      return rejoinOf(1, 'agent-2').prepare(cluster)
    },
  },
  upgrade: upgradeOf(1),
  token: tokenOf(1),
  certificates: certificatesOf(1),
  encryption: encryptionOf(1),
  restore: restoreOf(1),
  sources: {
    servers: 1,
    named: /restriction of the API is unfinished/,
    async prepare(cluster) {
      cluster.set({ firewall_enable: false, firewall_api_from: [] })
      await cluster.play('cluster')
      cluster.set(sourceSettings(cluster))
      return { words: playbook('cluster'), other: { words: playbook('cluster', '{"firewall_api_from":[]}') } }
    },
  },
  'create-ha': creationOf(3),
  'join-server': joinOf(3, 'server-3'),
  'remove-server': removalOf(3, 'server-3'),
  'rejoin-server': rejoinOf(3, 'server-3'),
  'upgrade-ha': upgradeOf(3),
  'token-ha': tokenOf(3),
  'certificates-ha': certificatesOf(3),
  'encryption-ha': encryptionOf(3),
  'restore-ha': restoreOf(3),
} satisfies Record<string, Command>

export type CommandName = keyof typeof commands
