import type { FileState } from '../lib/state.js'

type Times = Pick<FileState, 'mtime' | 'atime' | 'ctime'>

/** The format of `stat` for times with fractions of a second. Busybox lacks `%.9Y`. */
export const fractionsFormat = '%y %x %z'

/** Adds the fractions that `stat` has printed to whole seconds. */
export function exactTimes({ mtime, atime, ctime }: Times, printed: string): Times {
  const [modified = 0, accessed = 0, changed = 0] = printed.match(/\.\d+/g)?.map(Number) ?? []
  return { mtime: mtime + modified, atime: atime + accessed, ctime: ctime + changed }
}
