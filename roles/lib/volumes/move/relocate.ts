import { ModuleFailure } from 'tsplay'
import { yesNo } from 'tsplay/kit'
import { interruption } from '../../applications/failure.js'
import type { PersistentVolume } from '../../kubernetes/api/kinds.js'
import { find, onFailure } from '../../kubernetes/api/list.js'
import { runOn } from '../copy/pipe.js'
import { place } from '../copy/scripts.js'
import { valuesOf } from '../copy/shell.js'
import { claimOf, directoryOf, manifestOf, pathOf, volumeNames } from '../provisioned.js'
import { advance, createRecord, type MoveRecord, reread } from '../record.js'
import { parking, switchVolumes } from '../switch.js'
import type { Workplace } from '../workplace.js'
import { availableWorkloads } from './pods.js'
import { moveFailure, settle } from './settle.js'

export interface Relocation extends Pick<MoveRecord, 'reason' | 'from' | 'to' | 'volumes'> {
  /** Fills the work directories on the target, while the pods run. Without it, the target has the directories already. */
  copy?(): Promise<void>
  /** Ends the pods of the parked volumes, and completes the copies. */
  complete(): Promise<void>
  /** Whether a copy may replace a directory with files. */
  readonly replaces?: boolean
}

/** Reads the PVs again, because a copy can take hours. A restore may bring back one that was deleted. */
async function currentVolumes(
  { client }: Workplace,
  { reason, volumes }: Relocation,
): Promise<PersistentVolume[]> {
  const current: PersistentVolume[] = []
  for (const volume of volumes) {
    const live = await find(client, 'persistentvolumes', volume.metadata.name)
    const isSame =
      live &&
      !live.metadata.deletionTimestamp &&
      live.spec.claimRef?.uid === volume.spec.claimRef?.uid &&
      pathOf(live) === pathOf(volume)
    if (!isSame && reason === 'move')
      throw new ModuleFailure(`the PV of ${claimOf(volume)} was deleted or changed during the copy`)
    current.push(manifestOf(isSame ? live : volume))
  }
  return current
}

/** Takes a new record up to the stage `switched`. */
async function prepareSwitch(
  workplace: Workplace,
  relocation: Relocation,
  created: MoveRecord,
): Promise<MoveRecord> {
  const { host, client, hostOf } = workplace
  await relocation.copy?.()
  if (host.isInterrupted?.()) throw interruption('the copy')
  const volumes = await currentVolumes(workplace, relocation)
  const workloads = created.reason === 'move' ? await availableWorkloads(client, volumes) : []
  const record = await advance(client, created, { stage: 'parked', volumes, workloads })
  await switchVolumes(client, volumes, parking)
  await relocation.complete()
  const replaces = yesNo(relocation.replaces === true)
  for (const volume of relocation.copy ? volumes : [])
    await runOn(
      hostOf(record.to.node)!,
      place({ ...valuesOf(directoryOf(volume)), replaces }),
      'put the copy in its place',
    )
  return advance(client, record, { stage: 'switched' })
}

/**
 * Gives volumes another directory. At every moment, exactly one directory is the volume, and the record says which.
 * @throws ModuleFailure after it has undone what it can
 */
export async function relocate(workplace: Workplace, relocation: Relocation): Promise<void> {
  const { client, sites } = workplace
  const { reason, from, to } = relocation
  const volumes = relocation.volumes.map(manifestOf)
  const created: MoveRecord = { format: 1, reason, stage: 'copying', from, to, volumes, workloads: [] }
  await createRecord(client, created, [to.node, ...(sites.some(({ node }) => node === from) ? [from] : [])])
  const switched = await prepareSwitch(workplace, relocation, created).catch(async (error: unknown) => {
    if (!(error instanceof ModuleFailure)) throw error
    const record = await reread(client, created)
    // The last request may have arrived, although it has failed.
    if (record?.stage === 'switched') return record
    const left = record ? await settle(workplace, record).catch(onFailure(() => undefined)) : []
    if (error.problemCode === 'interrupted') throw error
    const rest =
      left === undefined
        ? '. The next run undoes the rest'
        : left.length > 0
          ? `. A later run cleans up on ${left.join(' and ')}`
          : ''
    const verb = reason === 'move' ? `moved to ${to.node}, and stays on ${from}` : `restored on ${to.node}`
    throw moveFailure(`${volumeNames(volumes)} was not ${verb}: ${error.message}${rest}`)
  })
  await settle(workplace, switched)
}
