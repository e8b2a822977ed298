import type { Remedy } from 'tsplay/kit'
import { sumBy } from 'tsplay/kit'
/** The file system that holds a path. */
export interface Disk {
  readonly path: string
  readonly mount: string
  readonly usedKib: number
  readonly freeKib: number
  /** Null if the file system has no fixed number of inodes. */
  readonly inodes: { readonly used: number; readonly free: number } | null
}

/** A shell function: `disk PATH` prints a line for `parseDisks`. A path that does not exist counts as its closest parent. */
export const diskFunction = `disk() {
  folder=$1
  while [ ! -e "$folder" ]; do folder=$(dirname "$folder"); done
  printf 'disk %s\\t%s\\t%s\\n' "$1" "$(df -Pk "$folder" | tail -n 1)" "$(df -Pi "$folder" 2>/dev/null | tail -n 1)"
}
`

const dfLine = / \d+ +(\d+) +(\d+) +\d+% +(\/.*)$/

export function parseDisks(text: string): Disk[] {
  return [...text.matchAll(/^disk (.*)\t(.*)\t(.*)$/gm)].flatMap(([, path, blockLine, inodeLine]) => {
    const [blocks, inodes] = [dfLine.exec(blockLine!), dfLine.exec(inodeLine!)]
    if (blocks === null) return []
    const [used, free] = [Number(inodes?.[1] ?? 0), Number(inodes?.[2] ?? 0)]
    return {
      path: path!,
      mount: blocks[3]!,
      usedKib: Number(blocks[1]),
      freeKib: Number(blocks[2]),
      inodes: used + free > 0 ? { used, free } : null,
    }
  })
}

export const mebibytes = (kib: number): string => `${Math.floor(kib / 1024)} MiB`

/** The files of a backup or a release, with a margin. */
const neededInodes = 100

/** Returns a message for each file system that is too small for the sum of its paths' needs, which are in KiB. */
export function spaceProblems(disks: readonly Disk[], needs: Readonly<Record<string, number>>): string[] {
  return [...new Map(disks.map((disk) => [disk.mount, disk])).values()].flatMap(
    ({ mount, freeKib, inodes }) => {
      const paths = disks.filter((disk) => disk.mount === mount).map(({ path }) => path)
      const needed = sumBy(paths, (path) => needs[path]!)
      if (freeKib < needed)
        return `${mount} has ${mebibytes(freeKib)} free, but ${mebibytes(needed + 1023)} are needed for ${paths.join(' and ')}`
      return inodes !== null && inodes.free < neededInodes ? `${mount} has ${inodes.free} free inodes` : []
    },
  )
}

export const freeSpace: Remedy = {
  text: 'Delete files or enlarge the file system, and repeat the command',
  repeat: true,
}
