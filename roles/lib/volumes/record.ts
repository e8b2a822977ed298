import { ModuleFailure, z } from 'tsplay'
import { refusal, sha256 } from 'tsplay/kit'
import { movingLabel } from '../cluster/marks.js'
import { create, patch } from '../kubernetes/api/change.js'
import type { PersistentVolume } from '../kubernetes/api/kinds.js'
import { list } from '../kubernetes/api/list.js'
import type { Client } from '../kubernetes/client.js'
import { isProvisioned, placedOn } from './provisioned.js'
import { deleteVolume } from './switch.js'

/*
 * The record of a move is a PV that no claim can bind. So whoever lists the volumes also sees those whose PV is being replaced.
 * It is a stored format: see docs/journal.md.
 */

const annotation = 'tsplay.dev/move'

/** A stored PV. */
export const provisionedVolume = z.custom<PersistentVolume>(
  (value) => Object(value).metadata?.name && Object(value).spec && isProvisioned(value as PersistentVolume),
)

const schema = z.object({
  format: z.literal(1),
  /** A `move` keeps its source until the pods are ready. A `restore` has no source. */
  reason: z.enum(['move', 'restore']),
  /**
   * Until `parked`, the volume is the directory on `from`, and from `switched` on that on `to`. In these two stages, its PV may be
   * missing, or name no node. In `copying` and `moved`, only the other directory is left to delete.
   */
  stage: z.enum(['copying', 'parked', 'switched', 'moved']),
  from: z.string(),
  to: z.object({ node: z.string(), labels: z.record(z.string(), z.string()) }),
  /** The PVs as they were. */
  volumes: z.array(provisionedVolume).min(1),
  /** The workloads that must be available again. */
  workloads: z.array(z.object({ name: z.string(), ready: z.number() })),
})

export type MoveRecord = Readonly<z.output<typeof schema>>

const nameOf = ({ volumes, to }: MoveRecord): string =>
  `tsplay-move-${sha256(`${volumes[0]!.metadata.name} ${to.node}`).slice(0, 12)}`

const textOf = ({ metadata }: PersistentVolume): string | undefined => metadata.annotations?.[annotation]

/** Returns the records among the PVs. @throws ModuleFailure if one is damaged */
export const recordsIn = (volumes: readonly PersistentVolume[]): MoveRecord[] =>
  volumes.filter(textOf).map((volume) => {
    try {
      return schema.parse(JSON.parse(textOf(volume)!))
    } catch {
      throw new ModuleFailure(
        refusal(
          `the PV ${volume.metadata.name} records a move of volumes, but this version cannot read it`,
          'Finish the move with the version of tsplay that has begun it',
        ),
      ).coded('volume-move')
    }
  })

/** Returns the PVs without the records. One that is being replaced names the node that has its data. */
export function settledVolumes(volumes: readonly PersistentVolume[]): PersistentVolume[] {
  const recorded = recordsIn(volumes).flatMap(({ stage, volumes: saved, to }) =>
    stage === 'parked' ? saved : stage === 'switched' ? saved.map((volume) => placedOn(volume, to)) : [],
  )
  const all = [...volumes.filter((volume) => !textOf(volume)), ...recorded]
  return [...new Map(all.map((volume) => [volume.metadata.name, volume])).values()]
}

/** @throws ModuleFailure */
export const readRecords = async (client: Client): Promise<MoveRecord[]> =>
  recordsIn(await list(client, 'persistentvolumes', { labelSelector: annotation }))

/** Reads the stage that a move has reached. Returns undefined if it has no record. @throws ModuleFailure */
export const reread = async (client: Client, record: MoveRecord): Promise<MoveRecord | undefined> =>
  (await readRecords(client)).find((each) => nameOf(each) === nameOf(record))

/** Records a new move. The label of its nodes comes first, because every survey sees that. @param nodes those that exist */
export async function createRecord(
  client: Client,
  record: MoveRecord,
  nodes: readonly string[],
): Promise<void> {
  await patch(
    client,
    'nodes',
    { names: [...new Set(nodes)] },
    { metadata: { labels: { [movingLabel]: 'true' } } },
  )
  await create(client, [
    {
      ...{ apiVersion: 'v1', kind: 'PersistentVolume' },
      metadata: {
        name: nameOf(record),
        labels: { [annotation]: 'record' },
        annotations: { [annotation]: JSON.stringify(record) },
      },
      spec: {
        capacity: { storage: '1' },
        accessModes: ['ReadOnlyMany'],
        storageClassName: 'tsplay-move',
        persistentVolumeReclaimPolicy: 'Retain',
        csi: { driver: 'move.tsplay.dev', volumeHandle: nameOf(record) },
      },
    },
  ])
}

/** Stores the next stage of a move, and returns its record. */
export async function advance(
  client: Client,
  record: MoveRecord,
  changes: Partial<MoveRecord>,
): Promise<MoveRecord> {
  const next = { ...record, ...changes }
  const metadata = { annotations: { [annotation]: JSON.stringify(next) } }
  await patch(client, 'persistentvolumes', { names: [nameOf(record)] }, { metadata })
  return next
}

/** Removes the label from the nodes that no record names. @param only the nodes of one move, because another may be beginning */
export async function releaseNodes(client: Client, only?: readonly string[]): Promise<void> {
  const named = (await readRecords(client)).flatMap(({ from, to }) => [from, to.node])
  const marked = await list(client, 'nodes', { labelSelector: movingLabel, fields: [] })
  const names = marked
    .map(({ metadata }) => metadata.name)
    .filter((name) => !named.includes(name) && (only?.includes(name) ?? true))
  await patch(client, 'nodes', { names }, { metadata: { labels: { [movingLabel]: null } } })
}

export async function deleteRecord(client: Client, record: MoveRecord): Promise<void> {
  await deleteVolume(client, nameOf(record))
  await releaseNodes(client, [record.from, record.to.node])
}
