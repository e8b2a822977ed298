import { pure } from 'tsplay'
import { hostList } from 'tsplay/kit'
import type { Results as Survey } from 'tsplay/roles/kube_cluster/interface.js'
import type { OwnFacts } from 'tsplay/roles/kube_common/interface.js'
import type { Hosts, HostVars, Installed } from 'tsplay/roles/lib/cluster/types.js'
import { type Look, type Proof, proofAfter } from 'tsplay/roles/lib/node/proof.js'
import type { Batch, Turn } from 'tsplay/roles/lib/plan/turns.js'
import type { Results } from '../interface.js'

type Servers = HostVars<
  OwnFacts<Partial<Record<'k3s' | 'kubeadm', Installed>>> &
    Partial<Pick<Results, 'kube_awaits_proof'>> &
    Partial<Pick<Survey, 'kube_cluster_info'>>
>

/** Returns the servers of this run whose changed controllers have not run yet, by this run or by an earlier one. */
export const kubeUnprovenServers = pure(
  (servers: Hosts, hostvars: Servers): Hosts =>
    servers.filter((host) => {
      const {
        kube_awaits_proof: ofThisRun,
        kube_own_facts: facts,
        kube_cluster_info: answer,
      } = hostvars[host]!
      // A server that --limit excludes has facts too, but no answer of its own.
      return ofThisRun ?? (answer && (facts?.k3s?.unproven || facts?.kubeadm?.unproven))
    }),
)

/** Returns the servers that this run will still restart with other files. That may be the correction of their crash. */
export const kubeAwaitingServers = pure(
  (
    plan: { readonly batches?: readonly Batch[] } | null | undefined,
    phase: string | null,
    own: Turn,
    hostvars: Servers,
  ): Hosts =>
    [own, ...(plan?.batches ?? []).flatMap((batch) => (batch.phase === phase ? batch.turns : []))]
      .filter(({ action, change }) => action === 'restart' || (change.settings ?? []).length > 0)
      .flatMap(({ host }) => (hostvars[host]?.kube_awaits_proof === undefined ? host : [])),
)

/** Returns the looks of a loop over servers. */
export const kubeLooks = pure(
  ({ results = [] }: { results?: readonly { item: string; look?: Omit<Look, 'host'> }[] }): Look[] =>
    results.flatMap(({ item, look }) => (look ? { host: item, ...look } : [])),
)

export const kubeProofAfter = pure(proofAfter)

/** Returns the message of controllers that have crashed, or have not begun. */
export const kubeProofFailure = pure(
  (
    { verdict, errors }: Proof,
    looks: readonly Look[],
    timeout: number,
    outcome: Results['kube_rollback'],
  ): string => {
    const changed = looks.filter(({ controllers }) => controllers.length > 0)
    const [restorable, others] = [true, false].map((can) =>
      changed.flatMap(({ host, canRestore }) => (canRestore === can ? host : [])),
    ) as [string[], string[]]
    if (verdict !== 'crashed')
      return [
        `no server has led the controllers within ${timeout} s of the change`,
        ...errors,
        'No crash was seen, so nothing was rolled back.',
      ].join('\n  ')
    const restored = `The previous files of ${hostList(restorable)} were restored`
    return [
      'the controllers crash with the settings of the inventory',
      ...errors,
      ...(outcome === 'done' ? [`${restored}, and the API works again.`] : []),
      ...(outcome === 'kept' ? ['The failed state was kept, because cluster_rollback is false.'] : []),
      ...(typeof outcome === 'object' ? [`${restored}, but: ${outcome.error?.split('\n')[0]}`] : []),
      ...(others.length > 0
        ? [
            `Not rolled back: ${hostList(others)}. A new server, and one with a change that cannot be undone, has no previous files.`,
          ]
        : []),
    ].join('\n  ')
  },
)

/** Returns the warning about the servers that keep their previous files, because none of them leads. */
export const kubeStandbyWarnings = pure((looks: readonly Look[]): string[] => {
  const hosts = looks.flatMap(({ host, canRestore }) => (canRestore ? host : []))
  if (hosts.length === 0) return []
  return [
    `another server leads, so the changed controllers of ${hostList(hosts)} have not run yet. The previous files are kept until a run sees a changed server lead`,
  ]
})

/** Whether only an earlier run has changed the servers. Those that stand by are no step, until they lead or crash. */
export const kubeRepeatsProof = pure(
  (
    servers: Hosts,
    hostvars: HostVars<Partial<Pick<Results, 'kube_awaits_proof'>>>,
    { verdict }: Proof,
    looks: readonly Look[],
  ): boolean =>
    servers.every((host) => hostvars[host]!.kube_awaits_proof === undefined) &&
    (['proven', 'crashed'].includes(verdict) || !looks.every(({ isStandby }) => isStandby)),
)
