import { pure } from 'tsplay'
import type { Results as VolumeResults } from 'tsplay/roles/kube_cluster/interface.js'
import type { Variables } from 'tsplay/roles/kube_common/interface.js'
import type { Results } from 'tsplay/roles/kube_plan/interface.js'
import { shortened } from 'tsplay/roles/lib/cluster/table.js'
import type { Hosts, HostVars } from 'tsplay/roles/lib/cluster/types.js'
import { claimsOf, readinessOf } from 'tsplay/roles/lib/kubernetes/api/fields.js'
import type { Pod } from 'tsplay/roles/lib/kubernetes/api/kinds.js'
import { type ClusterItem, podsNotRunning, podText } from 'tsplay/roles/lib/status/items.js'
import { backupText, restoreCommand } from 'tsplay/roles/lib/volumes/loss.js'
import type { Volume } from 'tsplay/roles/lib/volumes/volumes.js'

/** A claim, and a Pending pod that uses it. */
interface Wait {
  readonly claim: string
  readonly pod: string
  /** Set if other pods of its StatefulSet are ready. */
  readonly hasReplicas?: boolean
}

type Items = readonly ClusterItem[] | null
type Found = VolumeResults['kube_awaited_volumes']

/** A pod that ran on a former installation of its node keeps the phase Running. */
const awaitsStart = ({ status }: Pod): boolean =>
  status?.phase === 'Pending' ||
  (status?.containerStatuses ?? []).some(({ state }) =>
    /^(ContainerCreating|PodInitializing)$/.test(state?.waiting?.reason ?? ''),
  )

/** Lists the claims of the pods that have not started. */
export const kubeAwaitedClaims = pure((items: Items): Wait[] => {
  const pods = (items ?? []).filter((item) => item.kind === 'Pod')
  const setOf = ({ metadata }: Pod) =>
    metadata.ownerReferences?.some(({ kind }) => kind === 'StatefulSet')
      ? `${metadata.namespace}/${metadata.name.replace(/-\d+$/, '')}`
      : undefined
  const available = new Set(pods.flatMap((pod) => (readinessOf(pod) === 'True' && setOf(pod)) || []))
  return pods.filter(awaitsStart).flatMap((pod) =>
    claimsOf(pod).map((claim) => ({
      claim,
      pod: pod.metadata.name,
      ...(available.has(setOf(pod)!) && { hasReplicas: true }),
    })),
  )
})

const awaitedVolumes = (waits: readonly Wait[], found: Found | undefined): Volume[] =>
  (found?.volumes ?? []).filter(
    ({ kind, claim, released, nodes }) =>
      kind === 'node' && !released && nodes.length > 0 && waits.some((wait) => wait.claim === claim),
  )

/** Returns the directories that Pending pods need on a node. */
export const kubeAwaitedDirectories = pure((node: string, waits: readonly Wait[], found?: Found): string[] =>
  awaitedVolumes(waits, found).flatMap(({ nodes, path }) => (nodes.join() === node && path) || []),
)

/** Names the claims whose node has left, or lacks their directory, as after a reinstallation. */
export const kubeLostClaims = pure(
  (
    hosts: Hosts,
    hostvars: HostVars<
      Pick<Variables, 'kube_node_name'> & Partial<Pick<VolumeResults, 'kube_missing_directories'>>
    >,
    waits: readonly Wait[],
    found?: Found,
  ): string[] =>
    awaitedVolumes(waits, found).flatMap((volume) => {
      const { claim, nodes, path, backup } = volume
      const hasLeft = !nodes.some((node) => found!.nodes!.includes(node))
      const isMissing = hosts.some(
        (host) =>
          hostvars[host]!.kube_missing_directories?.stdout_lines?.includes(path!) &&
          hostvars[host]!.kube_node_name === nodes.join(),
      )
      if (!hasLeft && !isMissing) return []
      const [namespace, name] = claim!.split('/')
      const pods = waits.flatMap((wait) => (wait.claim === claim ? `pod/${wait.pod}` : []))
      const cause = hasLeft
        ? `is on ${nodes.join(' and ')}, which left the cluster`
        : `has no directory ${path} on ${nodes.join()}`
      const problem = `the volume of the PVC ${claim} ${cause}`
      const deletion = `run kubectl -n ${namespace} delete pvc/${name} ${pods.join(' ')}`
      if (!backup) return `${problem}. If its data cannot come back, ${deletion}, and create the PVC again`
      return waits.some((wait) => wait.claim === claim && wait.hasReplicas)
        ? `${problem}. If its ready replicas can fill a new volume, ${deletion}. ${backupText(volume)}: run ${restoreCommand(backup.path, claim!)}`
        : `${problem}. ${backupText(volume)}: run ${restoreCommand(backup.path)}`
    }),
)

const maxPods = 10

/** Returns the lines about the pods that do not run after a repair. */
export const kubeMissingPods = pure((items: Items): string[] =>
  shortened(podsNotRunning(items ?? []).map(podText), maxPods),
)

/** Returns the hosts that remain after a restore, or after a dead or reinstalled node was removed. Other runs get none. */
export const kubeRepairedCluster = pure(
  (
    hosts: Hosts,
    hostvars: HostVars<Partial<Pick<Results, 'kube_plan' | 'kube_earlier_plans'>>>,
    restores: boolean,
  ): Hosts => {
    const planner = hostvars[hosts.find((host) => hostvars[host]!.kube_plan?.batches) ?? '']
    const turns = [...(planner?.kube_earlier_plans ?? []), planner?.kube_plan]
      .flatMap((plan) => plan?.batches ?? [])
      .flatMap((batch) => batch.turns)
    const isRepair = turns.some(
      ({ action, drain, replaces }) => replaces?.length || (action === 'leave' && !drain),
    )
    const left = turns.flatMap(({ action, host }) => (action === 'leave' ? host : []))
    return restores || isRepair ? hosts.filter((host) => !left.includes(host)) : []
  },
)
