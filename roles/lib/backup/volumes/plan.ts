import { ModuleFailure, type ProbeHost } from 'tsplay'
import { optionText, refusal, sumBy } from 'tsplay/kit'
import { isReady, nodeOf } from '../../applications/workloads.js'
import { claimsOf, fullName, readinessOf } from '../../kubernetes/api/fields.js'
import type { Claim, Lease } from '../../kubernetes/api/kinds.js'
import { list } from '../../kubernetes/api/list.js'
import { type Look, lookAtNodes } from '../../volumes/copy/look.js'
import { isRunning } from '../../volumes/move/pods.js'
import { type Load, Placer, placeOf } from '../../volumes/place/choose.js'
import { type Group, groupsOf } from '../../volumes/place/groups.js'
import { type Located, readStorage, readSurvey, type Survey } from '../../volumes/place/survey.js'
import { type Place, pathOf } from '../../volumes/provisioned.js'
import { storageNodeOf, volumesOf } from '../../volumes/volumes.js'
import type { Workplace } from '../../volumes/workplace.js'
import { type SavedVolume, savedVolumes } from './catalog.js'
import { judge, type Scope } from './verdict.js'

export interface RestoreRequest {
  /** The directory of the backup. Null after a snapshot. */
  readonly backup: string | null
  readonly scope: Scope
  /** The PVCs of the scope `named`. */
  readonly claims: readonly string[]
  readonly discards: boolean
  /** The hosts and nodes that the user has declared lost. */
  readonly lost: readonly string[]
  /** The paths that a restore has reserved on all hosts. */
  readonly held: readonly string[]
}

/** A volume of the cluster with its entry in the backup. */
export interface Candidate extends Located {
  readonly saved?: SavedVolume | undefined
  /** Set if its PVC was deleted, and is created again. */
  readonly revives?: boolean
  readonly replaces?: boolean
}

/** A group that gets its data from the backup, or else from a directory on another node. */
export interface Repair extends Group<Candidate> {
  readonly to: Place
  readonly unpacks: boolean
}

export interface RestorePlan {
  readonly repairs: readonly Repair[]
  /** Each names a volume and a reason. */
  readonly skips: readonly string[]
  readonly refusals: readonly string[]
  /** The nodes whose kubelets work. */
  readonly working: readonly string[]
  /** The reserved paths that no volume has on a node. */
  readonly unused: ReadonlyMap<string, readonly string[]>
}

export interface Findings {
  readonly survey: Survey
  readonly saved: readonly SavedVolume[]
  readonly claims: readonly Claim[]
  readonly leases: readonly Lease[]
  readonly looks: ReadonlyMap<string, Look>
}

/** A kubelet renews its Lease every 10 s. A restored Node is Ready for a while, although its machine is gone. */
const renewalMs = 15_000

function reportingNodes({ survey, leases }: Findings): Set<string> {
  const times = new Map(
    leases.map(({ metadata, spec }) => [metadata.name, Date.parse(spec?.renewTime ?? '') || 0]),
  )
  const newest = Math.max(0, ...times.values())
  const ready = survey.nodes
    .filter((node) => readinessOf(node) === 'True')
    .map(({ metadata }) => metadata.name)
  return new Set(ready.filter((name) => newest - (times.get(name) ?? 0) < renewalMs))
}

/** Returns the volumes that a request concerns, and why it cannot have others. */
function candidatesOf({ survey, saved, claims }: Findings, { scope, claims: named }: RestoreRequest) {
  const entries = new Map(saved.map((entry) => [entry.claim, entry]))
  const live = survey.volumes.filter(({ provisioned, nodes }) => provisioned && nodes.length === 1)
  const candidates: Candidate[] = live.map((volume) => ({
    ...volume,
    saved: volume.released ? undefined : entries.get(volume.claim!),
  }))
  const bound = new Set(candidates.flatMap((volume) => volume.saved?.claim ?? []))
  const pvcs = new Map(claims.map((claim) => [fullName(claim), claim]))
  const unbound = (claim: string): string =>
    pvcs.has(claim)
      ? 'its PVC has no volume of local-path'
      : 'its PVC was deleted. To create it again, name it'
  if (scope !== 'named')
    return {
      candidates,
      declined: saved.flatMap(({ claim, copy }) =>
        copy && !bound.has(claim) ? `${claim}: ${unbound(claim)}` : [],
      ),
    }
  const declined: string[] = []
  const chosen = named.flatMap((claim): Candidate[] => {
    const entry = entries.get(claim)
    const pvc = pvcs.get(claim)
    if (!entry?.copy)
      declined.push(`${claim}: the backup has no copy${entry?.lacks ? ` (${entry.lacks})` : ''}`)
    else if (bound.has(claim)) return candidates.filter((volume) => volume.saved === entry)
    // An interrupted run may have created the PVC already.
    else if (pvc ? pvc.spec?.volumeName !== entry.pv.metadata.name : !entry.pvc)
      declined.push(`${claim}: ${unbound(claim)}. Start its pod, or delete the PVC`)
    else {
      const manifest = live.find(({ name }) => name === entry.pv.metadata.name)?.manifest ?? entry.pv
      const again = {
        ...manifest,
        spec: {
          ...manifest.spec,
          persistentVolumeReclaimPolicy: entry.pv.spec.persistentVolumeReclaimPolicy!,
        },
        status: { phase: 'Bound' },
      }
      return volumesOf([again], [], survey.nodes.map(storageNodeOf)).map((volume) => ({
        ...volume,
        manifest: again,
        saved: entry,
        revives: true,
      }))
    }
    return []
  })
  return { candidates: chosen, declined }
}

/** Whether a StatefulSet of a group has a ready pod with its data. That may be newer than the backup. */
const hasOtherReplicas = (
  { workloads }: Group,
  { survey }: Findings,
  working: readonly string[],
  missing: ReadonlySet<string | null>,
): boolean =>
  workloads
    .flatMap((name) => (name.startsWith('StatefulSet ') ? (survey.workloads.get(name)?.pods ?? []) : []))
    .some(
      (pod) =>
        isReady(pod) && working.includes(nodeOf(pod)) && !claimsOf(pod).some((claim) => missing.has(claim)),
    )

/** Decides which volumes a restore brings back, and where. */
export function planRepairs(
  workplace: Pick<Workplace, 'sites' | 'reserve'>,
  findings: Findings,
  request: RestoreRequest,
): RestorePlan {
  const { survey, looks } = findings
  const { scope, discards, lost } = request
  const reporting = reportingNodes(findings)
  const sites = new Map(workplace.sites.map((site) => [site.node, site]))
  const names = survey.nodes.map(({ metadata }) => metadata.name)
  const isGone = (node: string, host = sites.get(node)?.host): boolean =>
    !reporting.has(node) && (!host || lost.includes(host) || lost.includes(node))
  const unread = names.filter((node) => !looks.has(node) && !isGone(node))
  const working = survey.nodes.flatMap((node) => {
    const { name } = node.metadata
    return readinessOf(node) === 'True' &&
      (looks.has(name) ? sites.get(name)?.state === 'installed' : reporting.has(name))
      ? name
      : []
  })
  const { candidates, declined } = candidatesOf(findings, request)
  const [skips, refusals] = scope === 'named' ? [[], declined] : [declined, [] as string[]]
  const switched = new Map<string, Candidate[]>()
  const missing = candidates.flatMap((volume): Candidate[] => {
    const verdict = judge(
      { path: volume.path!, node: volume.nodes[0]!, copy: volume.saved?.copy },
      { scope, discards, looks, unread },
    )
    if (verdict.action === 'switch') switched.getOrInsert(verdict.node, []).push(volume)
    if ('reason' in verdict)
      (verdict.action === 'skip' ? skips : refusals).push(`${volume.claim ?? volume.name}: ${verdict.reason}`)
    return verdict.action === 'restore' ? [{ ...volume, replaces: verdict.replaces }] : []
  })
  const repairs: Repair[] = [...switched].flatMap(([node, volumes]) => {
    const labels = survey.nodes.find(({ metadata }) => metadata.name === node)?.metadata.labels ?? {}
    return groupsOf(volumes, survey).map((group) => ({
      ...group,
      to: placeOf(node, labels, group),
      unpacks: false,
    }))
  })
  const groups = groupsOf(missing, survey)
  const missingClaims = new Set(missing.map(({ claim }) => claim))
  const placer = new Placer(workplace, survey, looks, groups)
  for (const group of groups) {
    const { volumes, pods } = group
    const claims = volumes.map(({ claim }) => claim).join()
    if (scope === 'missing' && hasOtherReplicas(group, findings, working, missingClaims)) {
      skips.push(
        `${claims}: other replicas of its StatefulSet are ready, and may have newer data. To restore it anyway, use ${optionText('cluster_restore_volumes', claims)}`,
      )
      continue
    }
    const [node] = volumes[0]!.nodes
    const load: Load = {
      ...group,
      machine: volumes[0]!.saved!.copy!.machine,
      kib: sumBy(volumes, ({ saved }) => saved!.copy!.kib),
    }
    const bare = pods.find(
      (pod) => !pod.metadata.ownerReferences?.length && isRunning(pod) && working.includes(nodeOf(pod)),
    )
    const stays = volumes.some(({ replaces }) => replaces) || (working.includes(node!) && looks.has(node!))
    const to = bare
      ? `the pod ${fullName(bare)} uses it, and has no controller. Delete it first`
      : stays
        ? placer.keep(load, node!)
        : placer.choose(load, [node!])
    if (typeof to === 'string') refusals.push(`${claims}: ${to}`)
    else repairs.push({ ...group, to, unpacks: true })
  }
  const places = new Map(repairs.flatMap(({ volumes, to }) => volumes.map(({ name }) => [name, to.node])))
  const used = new Set(survey.volumes.map(({ name, nodes, path }) => `${places.get(name) ?? nodes} ${path}`))
  const unused = [...looks].map(
    ([node, { found }]) =>
      [
        node,
        [...found].flatMap(([path, { kind }]) =>
          kind === 'file' && !used.has(`${node} ${path}`) ? path : [],
        ),
      ] as const,
  )
  return {
    repairs,
    skips,
    refusals,
    working,
    unused: new Map(unused.filter(([, paths]) => paths.length > 0)),
  }
}

/** Reads the backup, the cluster and all hosts, and plans. @throws ModuleFailure */
export async function planRestore(
  workplace: Workplace<ProbeHost>,
  request: RestoreRequest,
): Promise<RestorePlan> {
  const { client, sites } = workplace
  const { backup, held } = request
  const saved = backup === null ? [] : savedVolumes(backup)
  if (!saved)
    throw new ModuleFailure(
      refusal(`the list of the volumes in ${backup} is damaged, or of a newer tsplay`, {
        text: 'Restore the volumes from another backup',
        command: 'backups',
      }),
    ).coded('unusable-backup')
  const storage = await readStorage(client, true)
  const paths = [
    ...held,
    ...storage.volumes.flatMap(({ provisioned, path }) => (provisioned ? path! : [])),
    ...saved.map(({ pv }) => pathOf(pv)!),
  ]
  const looks = await lookAtNodes(
    workplace,
    sites.map(({ node }) => node),
    paths,
  )
  const survey = await readSurvey(client, storage)
  const claims = await list(client, 'persistentvolumeclaims', { fields: ['spec.volumeName'] })
  const leases = await list(client, 'leases', { namespace: 'kube-node-lease', fields: ['spec.renewTime'] })
  return planRepairs(workplace, { survey, saved, claims, leases, looks }, request)
}
