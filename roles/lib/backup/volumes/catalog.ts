import { join } from 'node:path'
import { z } from 'tsplay'
import { existsSync, readFileSync, replaceFile } from 'tsplay/kit'
import type { Claim } from '../../kubernetes/api/kinds.js'
import { provisionedVolume } from '../../volumes/record.js'

/*
 * `volumes.json` of a backup lists the volumes of local-path. Each complete copy is in `volumes/NAMESPACE/PVC`, with a `copy.json`.
 * Both are stored formats: see docs/journal.md.
 */

const entry = z.object({
  claim: z.string().regex(/^[a-z\d][a-z\d.-]*\/[a-z\d][a-z\d.-]*$/),
  node: z.string(),
  pv: provisionedVolume,
  pvc: z.custom<Claim>().optional(),
  /** Why the backup has no copy. A killed run gives no reason. */
  lacks: z.string().optional(),
})

const catalog = z.object({ format: z.literal(1), volumes: z.array(entry) })

const copy = z.object({
  time: z.string(),
  /** `uname -m` of the node. */
  machine: z.string(),
  /** The size of the directory, and that of the archives. */
  kib: z.number(),
  bytes: z.number(),
  isEmpty: z.boolean(),
  /** Differs once the PVC, or its directory, was created again. */
  generation: z.string(),
})

export type Entry = z.output<typeof entry>
export type Copy = z.output<typeof copy>

export interface SavedVolume extends Entry {
  /** The directory of its copy. */
  readonly directory: string
  readonly copy: Copy | undefined
}

/** The files of a copy, in the order of a restore. SHA256SUMS has their checksums. */
export const archives = { all: 'files.tar', names: 'names', changes: 'changes.tar' } as const

/** The directory of a backup in which copies are incomplete. */
export const stagingOfVolumes = '.volumes.part'

export const directoryOfCopy = (backup: string, claim: string): string => join(backup, 'volumes', claim)

const read = (path: string): unknown => JSON.parse(readFileSync(path, 'utf8'))

/** Lists the volumes that a backup knows. Returns undefined if this version cannot read the list. */
export function savedVolumes(backup: string): SavedVolume[] | undefined {
  if (!existsSync(join(backup, 'volumes.json'))) return []
  try {
    return catalog.parse(read(join(backup, 'volumes.json'))).volumes.map((each) => {
      const directory = directoryOfCopy(backup, each.claim)
      const file = join(directory, 'copy.json')
      return { ...each, directory, copy: existsSync(file) ? copy.parse(read(file)) : undefined }
    })
  } catch {
    return undefined
  }
}

export const writeJson = (path: string, value: object): void =>
  replaceFile(path, `${JSON.stringify(value, null, 2)}\n`)

export const writeCatalog = (backup: string, volumes: readonly Entry[]): void =>
  writeJson(join(backup, 'volumes.json'), { format: 1, volumes })

/**
 * Returns the backups that have the last copy of a volume. An empty copy, or one of a volume that was created again, replaces no other.
 * @param backups the newest first
 * @param claims the PVCs that exist, or undefined if that is unknown
 */
export function lastCopies(
  backups: readonly {
    readonly name: string
    readonly volumes: readonly Pick<SavedVolume, 'claim' | 'copy'>[] | undefined
  }[],
  claims: readonly string[] | undefined,
): Map<string, string[]> {
  const [seen, live] = [new Set<string>(), claims && new Set(claims)]
  const kept = new Map<string, string[]>()
  for (const { name, volumes } of backups) {
    if (!volumes) kept.set(name, ['unknown volumes'])
    for (const { claim, copy: found } of volumes ?? []) {
      const key = `${claim} ${found?.generation}`
      if (!found || found.isEmpty || seen.has(key) || live?.has(claim) === false) continue
      seen.add(key)
      kept.getOrInsert(name, []).push(claim)
    }
  }
  return kept
}
