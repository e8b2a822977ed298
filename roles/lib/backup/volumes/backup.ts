import { rmSync } from 'node:fs'
import { join, posix } from 'node:path'
import { ModuleFailure } from 'tsplay'
import { createLimit, sumBy } from 'tsplay/kit'
import { fullName, hasEnded } from '../../kubernetes/api/fields.js'
import type { Claim } from '../../kubernetes/api/kinds.js'
import { list } from '../../kubernetes/api/list.js'
import { lookAt, sendingObstacle } from '../../volumes/copy/look.js'
import { allEnded } from '../../volumes/copy/pipe.js'
import { ephemeralClaims, groupsOf } from '../../volumes/place/groups.js'
import type { Located, Storage } from '../../volumes/place/survey.js'
import { manifestOf } from '../../volumes/provisioned.js'
import { sizeText, type Workplace } from '../../volumes/workplace.js'
import { stagingOfVolumes, writeCatalog } from './catalog.js'
import { controllerReserve, roomOnController, saveGroup } from './save.js'

export interface BackupRequest {
  /** The directory of the backup. */
  readonly backup: string
  readonly withVolumes: boolean
  /** Patterns of `NAMESPACE/PVC`. */
  readonly exclude: readonly string[]
  readonly pause: number
  /** The hosts that `--limit` includes. */
  readonly hosts: readonly string[]
}

/** What has become of a volume of local-path. One that is `left out` is no error. */
export type Fate =
  | { readonly kind: 'saved'; readonly kib: number }
  | { readonly kind: 'left out' | 'failed'; readonly reason: string }
  | { readonly kind: 'unreachable'; readonly reason: string; readonly host: string }

/** The number of nodes that are copied at once. */
export const maxNodes = 8

/** Whether a backup can have a copy of a volume. */
export const isCopyable = ({ provisioned, claim, released, nodes }: Located): boolean =>
  provisioned === true && claim !== null && !released && nodes.length === 1

function fateOf(error: unknown): Fate {
  if (!(error instanceof ModuleFailure)) throw error
  const { message: reason, fields } = error
  return fields.lost ? { kind: 'unreachable', reason, host: String(fields.lost) } : { kind: 'failed', reason }
}

/** Returns the fate that needs no look at the host. */
function earlyFate(
  { sites }: Workplace,
  { claim, nodes }: Located,
  request: BackupRequest,
): Fate | undefined {
  const host = sites.find(({ node }) => node === nodes[0])?.host
  if (!request.withVolumes) return { kind: 'left out', reason: 'as requested' }
  if (request.exclude.some((pattern) => posix.matchesGlob(claim!, pattern)))
    return { kind: 'left out', reason: 'cluster_backup_exclude' }
  if (!host) return { kind: 'failed', reason: `the inventory has no host of the node ${nodes[0]}` }
  return request.hosts.includes(host) ? undefined : { kind: 'left out', reason: `--limit excludes ${host}` }
}

/** Measures the groups, and copies those that fit. The smallest get their room first. */
async function saveGroups(
  workplace: Workplace,
  groups: readonly (readonly Located[])[],
  request: BackupRequest,
  fates: Map<Located, Fate>,
): Promise<void> {
  const { backup, pause } = request
  const settle = (volumes: readonly Located[], fate: Fate): [] => {
    for (const volume of volumes) fates.set(volume, fate)
    return []
  }
  const measured = await allEnded(
    [...Map.groupBy(groups, (volumes) => volumes[0]!.nodes[0]!)].map(([node, own]) =>
      lookAt(
        workplace.hostOf(node)!,
        own.flat().map(({ path }) => path!),
        true,
      ).then(
        (look) =>
          own.map((volumes) => ({
            node,
            volumes,
            look,
            kib: sumBy(volumes, ({ path }) => look.found.get(path!)!.kib),
          })),
        (error: unknown) => settle(own.flat(), fateOf(error)),
      ),
    ),
  )
  let room = roomOnController(backup)
  const due = measured
    .flat()
    .sort((a, b) => a.kib - b.kib)
    .flatMap((group) => {
      const { node, volumes, look, kib } = group
      const paths = volumes.map(({ path }) => path!)
      const tooLarge = `it needs ${sizeText(kib)}, and ${controllerReserve * 100} % of the disk of the backups must stay free. Free some space, or list it in cluster_backup_exclude`
      const reason = sendingObstacle(node, paths, look) ?? (kib >= room ? tooLarge : undefined)
      if (reason) return settle(volumes, { kind: 'failed', reason })
      room -= kib
      return group
    })
  const [inParallel, inTurn] = [createLimit(maxNodes), createLimit(1)]
  await allEnded(
    [...Map.groupBy(due, ({ node }) => node).values()].map((own) =>
      inParallel(async () => {
        let lost: Fate | undefined
        for (const { volumes, look } of own) {
          const fate: Fate | undefined = workplace.host.isInterrupted?.()
            ? { kind: 'failed', reason: 'the run was interrupted' }
            : (lost ??
              (await saveGroup(workplace, volumes, look, { backup, pause, inTurn }).then(
                () => undefined,
                fateOf,
              )))
          if (fate?.kind === 'unreachable') lost = fate
          for (const volume of volumes)
            fates.set(volume, fate ?? { kind: 'saved', kib: look.found.get(volume.path!)!.kib })
        }
      }),
    ),
  )
}

function claimManifest({ kind, metadata: { name, namespace, labels, annotations }, spec }: Claim): Claim {
  return { ...{ apiVersion: 'v1' }, kind, metadata: { name, namespace, labels, annotations }, spec } as Claim
}

/** Adds the volumes of local-path to a backup of the datastore. The failure of one leaves the others alone. @throws ModuleFailure */
export async function saveVolumes(
  workplace: Workplace,
  storage: Storage,
  claims: readonly Claim[],
  request: BackupRequest,
): Promise<Map<Located, Fate>> {
  const volumes = storage.volumes.filter(isCopyable)
  const fates = new Map<Located, Fate>()
  if (volumes.length === 0) return fates
  const byName = new Map(claims.map((claim) => [fullName(claim), claimManifest(claim)]))
  const record = (): void =>
    writeCatalog(
      request.backup,
      volumes.map((volume) => {
        const fate = fates.get(volume)
        const lacks = fate && 'reason' in fate ? fate.reason : undefined
        return {
          claim: volume.claim!,
          node: volume.nodes[0]!,
          pv: manifestOf(volume.manifest),
          pvc: byName.get(volume.claim!),
          lacks,
        }
      }),
    )
  record()
  const fields = [
    'status.phase',
    ...['name', 'ephemeral', 'persistentVolumeClaim'].map((name) => `spec.volumes.${name}`),
  ]
  const pods = request.withVolumes
    ? (await list(workplace.client, 'pods', { fields })).filter((pod) => !hasEnded(pod))
    : []
  const ephemeral = ephemeralClaims(pods)
  for (const volume of volumes) {
    const fate = ephemeral.has(volume.claim!)
      ? ({ kind: 'left out', reason: 'ephemeral' } as const)
      : earlyFate(workplace, volume, request)
    if (fate) fates.set(volume, fate)
  }
  const groups = [
    ...Map.groupBy(
      volumes.filter((volume) => !fates.has(volume)),
      ({ nodes }) => nodes[0],
    ).values(),
  ].flatMap((own) =>
    groupsOf(own, { pods, workloads: new Map(), controllers: [] }).map((group) => group.volumes),
  )
  await saveGroups(workplace, groups, request, fates)
  rmSync(join(request.backup, stagingOfVolumes), { recursive: true, force: true })
  record()
  return fates
}
