import { rmSync } from 'node:fs'
import { join } from 'node:path'
import {
  addOption,
  type Follow,
  kubectl,
  lab,
  pasteSetting,
  removeLine,
  repair,
  repeat,
  replaceMarked,
  replaceValue,
  retype,
  runCommands,
  set,
  sh,
} from './operator.js'

export interface Mistake {
  readonly title: string
  /** Variables of the inventory, or the work that causes the failure. */
  readonly given?: Readonly<Record<string, unknown>> | (() => Promise<unknown>)
  readonly typed: string
  readonly code: number
  readonly follow: Follow
  /** Matches the last screen. */
  readonly goal: RegExp
  /** The nodes of the cluster afterwards. */
  readonly nodes?: string
  /** Set if no role foresees the failure, so that its task is shown. */
  readonly isUnexpected?: true
}

/** A mistake in the inventory of a new cluster, which is found before connecting. */
const inFile = (title: string, given: Record<string, unknown>, follow: Follow, goal: RegExp): Mistake => ({
  title,
  given,
  typed: 'plan',
  code: 1,
  follow,
  goal,
})

const bothNodes = 'agent-1 server-1'

async function forgetHostKeys(): Promise<void> {
  const file = join(lab.dir, 'advice_known_hosts')
  rmSync(file, { force: true })
  set({ ansible_ssh_common_args: `-o UserKnownHostsFile=${file}` })
}

/** The last one creates the cluster. */
export const onNewHosts: readonly Mistake[] = [
  inFile('a misspelt pool', { cluster_pool_sizes: { agents: 0 } }, replaceMarked(), /^1 node to add/m),
  inFile(
    'a pool larger than its group',
    { cluster_pool_sizes: { agent: 5 } },
    replaceValue(/from 0 to (\d+)/),
    /^2 nodes to add/m,
  ),
  inFile(
    'a version without its build',
    { k3s_version: 'v1.34.2' },
    replaceMarked(),
    /on server-1 \(v1\.34\.2\+k3s1\)/,
  ),
  inFile(
    'a misspelt key of the registries',
    { registries_config_yaml: 'mirror: {}\n' },
    replaceMarked(),
    /\+ registries_config_yaml is set/,
  ),
  inFile(
    'a word as a limit',
    { cluster_agents_at_once: 'half' },
    replaceMarked(/for example, (\d+)/),
    /\+ cluster_agents_at_once: 2/,
  ),
  inFile(
    'a token among the arguments',
    { extra_agent_args: '--token planted-secret' },
    removeLine,
    /^2 nodes to add/m,
  ),
  {
    title: 'no version with several in airgap_dir',
    given: { k3s_version: undefined },
    typed: 'plan',
    code: 2,
    follow: (screen) => {
      set({ k3s_version: /Set k3s_version to one of ([^,]+)/.exec(screen.text)![1] })
      return repeat(screen)
    },
    goal: /^2 nodes to add/m,
  },
  {
    title: 'a missing directory of CAs',
    given: { cluster_ca_dir: 'missing' },
    typed: 'plan',
    code: 2,
    follow: removeLine,
    goal: /^2 nodes to add/m,
  },
  {
    title: 'unknown host keys',
    given: forgetHostKeys,
    typed: 'preflight',
    code: 4,
    follow: runCommands,
    goal: /can be nodes.*: 2/,
  },
  {
    title: 'scaling without a cluster',
    typed: 'scale',
    code: 2,
    follow: runCommands,
    goal: /✔ 1\. create the cluster on server-1.*\n✔ 2\. join agent-1/s,
    nodes: bothNodes,
  },
]

const volume = {
  apiVersion: 'v1',
  kind: 'PersistentVolume',
  metadata: { name: 'data' },
  spec: {
    local: { path: '/srv' },
    persistentVolumeReclaimPolicy: 'Retain',
    nodeAffinity: {
      required: {
        nodeSelectorTerms: [
          { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['agent-1'] }] },
        ],
      },
    },
  },
}

const removal = /- node agent-1\n.*^1 node to remove\.$/ms
const unchanged = /^No changes\.$/m
const holdLock = () =>
  sh(
    'agent-1',
    'systemd-run --unit=holder flock /run/.tsplay.lock sleep 600; while flock -n /run/.tsplay.lock true; do sleep 0.1; done',
  )

export const inCluster: readonly Mistake[] = [
  {
    title: 'a misspelt --pool',
    typed: 'scale --pool agnet --replicas 0 --check',
    code: 2,
    follow: retype('agnet'),
    goal: removal,
  },
  {
    title: '--replicas without a pool',
    typed: 'scale --replicas 0 --check',
    code: 2,
    follow: runCommands,
    goal: /set in the inventory:\n +cluster_pool_sizes: \{ agent: 0 \}/,
  },
  {
    title: 'more replicas than hosts',
    typed: 'scale --pool agent --replicas 7',
    code: 2,
    follow: retype('7', /from 0 to (\d+)/),
    goal: unchanged,
  },
  {
    title: '--replicas against the inventory',
    given: { cluster_pool_sizes: { agent: 1 } },
    typed: 'scale --pool agent --replicas 0 --check',
    code: 2,
    follow: pasteSetting,
    goal: removal,
  },
  {
    title: 'a misspelt node',
    typed: 'remove-node agnet-1 --check',
    code: 2,
    follow: retype('agnet-1'),
    goal: removal,
  },
  {
    title: 'a limit without the node that leaves',
    typed: 'remove-node agent-1 --limit server --check',
    code: 2,
    follow: runCommands,
    goal: removal,
  },
  {
    title: 'a downgrade',
    given: { k3s_version: 'v1.33.10+k3s1' },
    typed: 'plan',
    code: 2,
    follow: pasteSetting,
    goal: unchanged,
  },
  {
    title: 'a setting of k3s with an underscore',
    given: { server_config_yaml: 'tls_san: [shop.example.com]\n' },
    typed: 'plan',
    code: 2,
    follow: replaceMarked(),
    goal: /tls-san: .*shop\.example\.com/,
  },
  {
    title: 'another pod network',
    given: { server_config_yaml: 'cluster-cidr: 10.99.0.0/16\n' },
    typed: 'plan',
    code: 2,
    follow: replaceValue(/^ {4}cluster-cidr: (.*)/m),
    goal: /^PLAN$/m,
  },
  {
    title: 'the name of another cluster',
    given: { cluster_context: 'staging' },
    typed: 'plan',
    code: 2,
    follow: pasteSetting,
    goal: unchanged,
  },
  {
    title: 'the token of another cluster',
    given: { token: 'planted-secret-of-another' },
    typed: 'plan',
    code: 2,
    follow: removeLine,
    goal: unchanged,
  },
  {
    title: 'a host that another run holds',
    given: holdLock,
    typed: 'apply --yes --lock-wait 1',
    code: 5,
    follow: repair(/error on agent-1: /, () => sh('agent-1', 'systemctl stop holder')),
    goal: unchanged,
  },
  {
    title: 'a node with a volume',
    given: () => sh('server-1', `echo '${JSON.stringify(volume)}' | k3s kubectl apply -f -`),
    typed: 'remove-node agent-1 --check',
    code: 2,
    follow: (screen) => addOption(screen).finally(() => kubectl('delete pv data')),
    goal: /! these volumes are lost: data/,
  },
  {
    title: 'the reset of one node',
    typed: 'reset --limit agent-1 --confirm tsplay-lab',
    code: 2,
    follow: runCommands,
    goal: /✔ 1\. drain and remove agent-1.*\n✔ 2\. uninstall k3s on agent-1/s,
    nodes: 'server-1',
  },
  {
    title: 'a disk that fills up during apply',
    given: () => sh('agent-1', 'mount -t tmpfs -o size=4k full /usr/local/bin'),
    typed: 'apply --yes',
    code: 2,
    isUnexpected: true,
    follow: repair(/space|full/, () => sh('agent-1', 'umount /usr/local/bin')),
    goal: /✔ 1\. join agent-1/,
    nodes: bothNodes,
  },
]
