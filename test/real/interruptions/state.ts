/** Reads a cluster without tsplay. */
import { isKubeadm } from '../driver/cluster.js'
import { keeper, type LossyCluster } from '../losses/cluster.js'
import { directoryOf } from '../shared/in-use.js'

export type Values = Readonly<Record<string, string>>

export interface State {
  /** What the user depends on: the nodes, the services, the data, and the effect of the command. */
  readonly matters: Values
  /** The files and records that a finished run leaves. */
  readonly details: Values
}

interface Item {
  readonly kind: string
  readonly metadata: { name: string; labels?: Values; annotations?: Values }
  readonly data?: Values
  readonly spec: { unschedulable?: boolean }
  readonly status: { conditions?: { type: string; status: string }[]; nodeInfo: { kubeletVersion: string } }
}

/** The kubelet of a host without a node restarts in a loop, so only its configuration counts. */
const services = `for unit in k3s k3s-agent; do ! systemctl -q is-active $unit || echo $unit; done
ls /etc/kubernetes/kubelet.conf
nft list tables | grep tsplay`

const files = `find /etc/rancher /etc/kubernetes /usr/local/bin /etc/systemd/system/k3s* /etc/systemd/system/*/k3s* ! -type d ! -path '*/tmp/*' | sort
ls -d /var/lib/rancher/k3s/server/.tsplay* /var/lib/rancher/k3s/agent
sed 1d /etc/rancher/k3s/.tsplay-loaded`

export async function onEach(
  cluster: LossyCluster,
  hosts: readonly string[],
  script: string,
): Promise<Values> {
  const texts = await cluster.onAll(`{ ${script}\n} 2>/dev/null; :`, hosts)
  return Object.fromEntries(hosts.map((host, at) => [host, texts[at]!]))
}

/** Returns null if the first server does not answer. */
async function list(cluster: LossyCluster, words: string): Promise<Item[] | null> {
  const text = await cluster.kubectl(`--request-timeout=10s get ${words} -o json 2>/dev/null || :`)
  return text.includes('"items": [\n') ? JSON.parse(text).items : null
}

function nodeText({ spec, status }: Item): string {
  const isReady = status.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True')
  return `${isReady ? 'Ready' : 'NotReady'} ${status.nodeInfo.kubeletVersion}${spec.unschedulable ? ' cordoned' : ''}`
}

const marksOf = ({ metadata: { labels, annotations } }: Item): string =>
  Object.keys({ ...labels, ...annotations })
    .filter((key) => /tsplay\.dev|node-role/.test(key))
    .sort()
    .join(' ')

const prefixed = (prefix: string, values: Values): Values =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [`${prefix} ${name}`, value]))

export async function readState(cluster: LossyCluster, effect: Values): Promise<State> {
  const [items, running, listed, volume] = await Promise.all([
    list(cluster, 'nodes,configmaps,secrets -A'),
    onEach(cluster, cluster.hosts, services),
    onEach(cluster, cluster.hosts, files),
    onEach(cluster, [keeper], `cat ${directoryOf(cluster)}/invoice`),
  ])
  const nodes = items?.filter(({ kind }) => kind === 'Node') ?? []
  const ofNodes = (read: (node: Item) => string) =>
    Object.fromEntries(nodes.map((node) => [node.metadata.name, read(node)]))
  const data = (name: string) => items?.find(({ metadata }) => metadata.name === name)?.data
  return {
    matters: {
      ...prefixed('node', ofNodes(nodeText)),
      ...prefixed('services', running),
      ...prefixed('volume', volume),
      ...prefixed('effect', effect),
      secret: data('canary')?.word ?? '',
    },
    details: {
      ...prefixed('marks', ofNodes(marksOf)),
      // kubeadm keeps dated copies of its files.
      ...prefixed('files', isKubeadm(cluster) ? {} : listed),
      spares: data('tsplay-spares')?.hosts ?? '[]',
      leaving: data('tsplay-leaving')?.nodes ?? '[]',
    },
  }
}

/** Describes the lines that only one of the values has. */
export function differences(actual: Values, expected: Values): string[] {
  const lines = (values: Values) =>
    Object.entries(values).flatMap(([name, text]) => text.split('\n').map((line) => `${name}: ${line}`))
  const [found, wanted] = [new Set(lines(actual)), new Set(lines(expected))]
  return [
    ...[...found.difference(wanted)].map((line) => `+ ${line}`),
    ...[...wanted.difference(found)].map((line) => `- ${line}`),
  ]
}
