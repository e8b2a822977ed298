import { mkdirSync, renameSync, rmSync, statfsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { type ApplyHost, ModuleFailure } from 'tsplay'
import { replaceFile, statSync, sumBy } from 'tsplay/kit'
import { nodeOf } from '../../applications/workloads.js'
import { type Found, type Look, roomOn } from '../../volumes/copy/look.js'
import { outputOf, progressOf, runOn, type Watcher } from '../../volumes/copy/pipe.js'
import { removeWork, sendAll, sendFile } from '../../volumes/copy/scripts.js'
import { valuesOf } from '../../volumes/copy/shell.js'
import { placedPods } from '../../volumes/move/pods.js'
import type { Located } from '../../volumes/place/survey.js'
import { directoryOf } from '../../volumes/provisioned.js'
import type { Workplace } from '../../volumes/workplace.js'
import { archives, type Copy, directoryOfCopy, stagingOfVolumes, writeJson } from './catalog.js'
import { download, failOnDisk } from './files.js'
import { stageChanges } from './pause.js'

/** The part of the controller's disk that the copies leave free. */
export const controllerReserve = 0.2

/** Returns how many KiB the copies may still take. */
export function roomOnController(directory: string): number {
  const { blocks, bfree, bavail, bsize } = statfsSync(directory)
  return roomOn(
    { usedKib: ((blocks - bfree) * bsize) / 1024, freeKib: (bavail * bsize) / 1024 },
    controllerReserve,
  )
}

/** The size on a node can be too low: its file system may compress, and changed files come twice. */
function spaceWatcher(directory: string): Watcher {
  let unchecked = 0
  return ({ length }) => {
    unchecked += length
    if (unchecked < 64 * 1024 ** 2) return
    unchecked = 0
    if (roomOnController(directory) === 0)
      throw new ModuleFailure(
        `less than ${controllerReserve * 100} % of the disk of ${directory} would stay free`,
      )
  }
}

/** A provisioner makes the directory before the PV, and so does a move. The clocks of two hosts may differ by this much. */
const skewSeconds = 60

/** Tells a volume from one that has taken its name, or its path. */
export function generationOf(
  { manifest: { metadata, spec } }: Located,
  { born }: Pick<Found, 'born'>,
): string {
  const isRemade = born > Date.parse(metadata.creationTimestamp ?? '') / 1000 + skewSeconds
  return `${spec.claimRef?.uid ?? metadata.name}${isRemade ? ` ${born}` : ''}`
}

/** A node that is short of space may still stage a little. */
const roomForChanges = ({ disk }: Found, reserve: number): number =>
  Math.max(roomOn(disk, reserve), Math.min(16 * 1024, (disk?.freeKib ?? 0) / 100))

export interface Saving {
  /** The directory of the backup. */
  readonly backup: string
  /** `cluster_backup_pause` */
  readonly pause: number
  /** Runs the pauses of all nodes one at a time, so that no two replicas stop together. */
  inTurn(pause: () => Promise<void>): Promise<void>
}

async function copyGroup(
  workplace: Workplace,
  host: ApplyHost,
  volumes: readonly Located[],
  look: Look,
  saving: Saving,
): Promise<void> {
  const { backup } = saving
  const parts = volumes.map((volume) => {
    const directory = directoryOf(volume.manifest)
    const found = look.found.get(directory.path)!
    const watchers = [
      progressOf(workplace.host, `the copy of ${volume.claim}`, found.kib),
      spaceWatcher(backup),
    ]
    return {
      volume,
      directory,
      found,
      watchers,
      values: valuesOf(directory, 'backup'),
      staging: join(backup, stagingOfVolumes, volume.name),
      sums: '',
    }
  })
  for (const part of parts) {
    mkdirSync(part.staging, { recursive: true, mode: 0o700 })
    part.sums += await download(
      outputOf(host, sendAll(part.values)),
      part.staging,
      archives.all,
      ...part.watchers,
    )
  }
  await saving.inTurn(async () => {
    const pods = await placedPods(
      workplace.client,
      volumes.map(({ claim }) => claim!),
    )
    await stageChanges(host, {
      pods: pods.filter((pod) => volumes[0]!.nodes.includes(nodeOf(pod))),
      directories: parts.map(({ directory }) => directory),
      seconds: saving.pause,
      room: Math.min(...parts.map(({ found }) => roomForChanges(found, workplace.reserve))),
    })
  })
  const time = `${new Date().toISOString().slice(0, 19)}Z`
  for (const { volume, found, values, staging, watchers, sums: first } of parts) {
    let sums = first
    for (const name of [archives.names, archives.changes])
      sums += await download(
        outputOf(host, sendFile({ work: values.work, name })),
        staging,
        name,
        ...watchers,
      )
    const sizeOf = (name: string): number => statSync(join(staging, name)).size
    const copy: Copy = {
      ...{ time, machine: look.machine, kib: found.kib, generation: generationOf(volume, found) },
      bytes: sumBy(Object.values(archives), sizeOf),
      isEmpty: sizeOf(archives.names) === 'd .\0'.length,
    }
    replaceFile(join(staging, 'SHA256SUMS'), sums)
    writeJson(join(staging, 'copy.json'), copy)
  }
  for (const { volume, staging } of parts) {
    const final = directoryOfCopy(backup, volume.claim!)
    mkdirSync(dirname(final), { recursive: true, mode: 0o700 })
    renameSync(staging, final)
  }
}

/** Copies the volumes of one group into a backup, as they were at one moment. It leaves nothing else behind. @throws ModuleFailure */
export async function saveGroup(
  workplace: Workplace,
  volumes: readonly Located[],
  look: Look,
  saving: Saving,
): Promise<void> {
  const host = workplace.hostOf(volumes[0]!.nodes[0]!)!
  try {
    await copyGroup(workplace, host, volumes, look, saving).catch(failOnDisk)
  } finally {
    for (const { name, manifest } of volumes) {
      rmSync(join(saving.backup, stagingOfVolumes, name), { recursive: true, force: true })
      await runOn(host, removeWork(valuesOf(directoryOf(manifest), 'backup')), 'clean up').catch(
        () => undefined,
      )
    }
  }
}
