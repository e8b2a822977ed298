import { joinWords, optionText } from 'tsplay/kit'
import type { Distribution } from '../../cluster/datastore/etcd-gateway.js'
import type { Halfway, UnfinishedOperation } from '../../cluster/types.js'
import type { TableState } from '../../host/firewall/restrictions.js'
import type { Assessment } from '../../state/assessment.js'
import type { StrayPod } from '../network/stray-pods.js'
import type { HostProbe } from '../probe.js'

/** The causes, in the order in which to repair them. */
export const causes = [
  ...[
    'clock',
    'disk',
    'inodes',
    'address',
    'port',
    'runtime',
    'token',
    'certificates',
    'restore',
    'servers-lost',
    'quorum',
  ],
  ...[
    'split',
    'datastore',
    'etcd-space',
    'unreachable',
    'foreign',
    'starting',
    'crash',
    'stopped',
    'api',
    'cache',
    'unfinished',
  ],
  ...[
    'unlisted',
    'namesake',
    'reinstalled',
    'expelled',
    'stranded',
    'rejected',
    'unregistered',
    'new',
    'skipped',
  ],
  ...['server-address', 'pod-address', 'pod-network', 'cordoned', 'release'],
] as const

type Options = Readonly<Record<string, string | boolean>>

/** One step of a repair. */
export interface Step {
  readonly text: string
  /** Null if the step has no command. */
  readonly command: string | null
  /** A command of tsplay, as the text shows it: without the consent to a loss. */
  readonly run?: { readonly command: string; readonly options: Options }
  /** The hosts that run the command, as root. Empty for the controller. */
  readonly hosts: readonly string[]
}

export interface Diagnosis {
  readonly cause: (typeof causes)[number]
  readonly hosts: readonly string[]
  readonly summary: string
  readonly evidence: readonly string[]
  /** The safest repair. */
  readonly steps: readonly Step[]
  /** The repair to use only if the first is impossible. */
  readonly otherwise: readonly Step[]
}

/** A host that answered and has the distribution. */
export interface Patient {
  readonly host: string
  /** The name of its node. */
  readonly name: string
  readonly server: boolean
  readonly unit: string
  readonly service: string
  readonly installed: string | null
  readonly wanted: string | null
  /** The address that the inventory gives it. */
  readonly address: string | null
  /** The node addresses in its settings. */
  readonly pinned: readonly string[]
  /** How far its clock is ahead of the controller's. */
  readonly clockMs: number
  /** When the first of its certificates expires, in milliseconds since 1970. */
  readonly expires: number | null
  /** Why its API server does not answer; null if it does, or the host has none. */
  readonly apiError: string | null
  readonly probe: HostProbe
  /** `cluster_network_check` */
  readonly checksNetwork?: boolean
  /** The TCP ports of other nodes that it cannot reach. */
  readonly blocked?:
    | readonly { readonly host: string; readonly address: string; readonly port: string }[]
    | undefined
  readonly unfinished?: readonly UnfinishedOperation[] | undefined
  /** tsplay's own table on the host. */
  readonly table?: TableState | undefined
  /** The server in its settings, if nothing answers there, and no server of the inventory has that address. */
  readonly deadServer?: { readonly address: string; readonly isEndpoint: boolean } | undefined
  /** Its Node; null if it has none, or no server answers. */
  readonly node: {
    readonly internal: readonly string[]
    readonly ready: boolean
    readonly diskPressure: boolean
    readonly cordoned: boolean
    /** Whether the last check of its pod network has not passed. */
    readonly unchecked?: boolean
    readonly movesVolumes?: boolean
    /** The value of its label `tsplay.dev/skipped`: a `Lack`. */
    readonly lacks?: string | null
    /** The operation of tsplay that has cordoned it. */
    readonly cordonedFor: string | null
  } | null
}

export interface Case {
  readonly distribution: Distribution
  readonly hosts: readonly Patient[]
  /** The hosts that a run has left in the middle of a change. They may be spares, or have no service. */
  readonly halfway?: Readonly<Record<string, Halfway>> | undefined
  readonly spare?: readonly string[] | undefined
  readonly unreachable: readonly string[]
  /** The servers that are members of etcd, also those that --limit excludes. */
  readonly members: readonly string[]
  /** The server that listed the nodes, or null. */
  readonly answered: string | null
  readonly cluster: string
  /** The pods whose addresses are outside the subnets of their nodes. */
  readonly strayPods?: readonly StrayPod[]
  readonly assessment?: Assessment | undefined
  /** The newest backup of this cluster on the controller. */
  readonly backup?: string | null
  /** Set if the servers upload to S3. `time` is that of the newest snapshot in seconds, or null if none was listed. */
  readonly snapshot?:
    | { readonly time: number | null; readonly has_token: boolean; readonly token_prefix?: string | null }
    | undefined
  /** The server that `api_endpoint` names, or else `api_endpoint`. */
  readonly endpoint: string | null
  /** The command line that a playbook is appended to. */
  readonly tsplay: string
  /** The time limit of advised commands that wait, in seconds. */
  readonly timeout: number
  readonly now: number
}

export const manual = (text: string): Step => ({ text, command: null, hosts: [] })
export const onHosts = (text: string, hosts: readonly string[], command: string): Step => ({
  text,
  command,
  hosts,
})

export function playbook({ tsplay }: Case, text: string, command: string, options: Options = {}): Step {
  const words = Object.entries(options).map(([name, value]) => ` -e ${name}=${shellWord(String(value))}`)
  const { confirm: _loses, ...safe } = options
  return {
    ...onHosts(text, [], `${tsplay} ${command}.yaml${words.join('')}`),
    run: { command, options: safe },
  }
}

export const namesOf = (hosts: readonly Patient[]): string[] => hosts.map(({ host }) => host)

export const isStopped = ({ service }: Patient): boolean => service === 'inactive' || service === 'failed'

/** The step that starts stopped nodes. */
export const startStep = (state: Case, text: string): Step =>
  playbook(state, text, state.distribution === 'k3s' ? 'start' : 'cluster')

/** The step that restores a cluster whose servers have data. */
export const confirmedRestore = (state: Case, text: string, source: Options): Step =>
  playbook(state, `${text}. In a script, add ${optionText('confirm', state.cluster, 'restore')}`, 'restore', {
    ...source,
    confirm: state.cluster,
  })

/** Whether remove-node.yaml refuses a server with these names and addresses: the nodes of kubeadm cannot change their endpoint. */
export const isFixedEndpoint = ({ distribution, endpoint }: Case, names: readonly string[]): boolean =>
  distribution === 'kubeadm' && endpoint !== null && names.includes(endpoint)

/** Returns the options of a restore from the newer of the backups and the snapshots in S3. */
export function backupOption({ backup, snapshot }: Pick<Case, 'backup' | 'snapshot'>): Options {
  const taken =
    Date.parse(backup?.replace(/^.*?([\d-]{10}T\d\d)(\d\d)(\d\d)Z[^/]*$/, '$1:$2:$3Z') ?? '') / 1000
  if (!snapshot || (backup && !((snapshot.time ?? 0) > taken))) return { backup: backup ?? 'DIRECTORY' }
  const needsFile = !snapshot.has_token || Boolean(snapshot.token_prefix)
  return { snapshot: 'latest', ...(needsFile && { snapshot_token_file: 'FILE' }) }
}

/** Quotes a word of a command only if the shell needs that. */
export const shellWord = (word: string): string => (/^[\w/.,:@+-]+$/.test(word) ? word : joinWords([word]))

export const kubectlOf = ({ distribution }: Case): string =>
  distribution === 'k3s' ? 'k3s kubectl' : 'kubectl --kubeconfig=/etc/kubernetes/admin.conf'

/** Groups hosts by a text, so that it is printed once. */
export function hostsByText<T extends { readonly host: string }>(
  items: readonly T[],
  textOf: (item: T) => string | null,
): Map<string, string[]> {
  const groups = new Map<string, string[]>()
  for (const item of items) {
    const text = textOf(item)
    if (text !== null) groups.set(text, [...(groups.get(text) ?? []), item.host])
  }
  return groups
}
