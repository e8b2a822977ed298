import { createRequire } from 'node:module'
import { getHeapStatistics, setFlagsFromString } from 'node:v8'
import { uploadCount } from '../../runner/transport/session/upload-count.js'

type Flag = readonly [name: string, usual: number, tuned: number]

/** By default, V8 lets the heap grow to four times its live data before it collects. */
const heapGrowth: Flag = ['heap-growing-percent', 0, 30]

/**
 * Returns the growth for a heap of this size during an upload, in percent. Its buffers count as growth, and up to 32 MiB of them
 * pile up between two minor collections. With less room, each such pile would start a full collection.
 * A large heap gets no more room, because it sets the peak of a run on many hosts.
 */
export function growthOf(heapBytes: number): number {
  const mebibytes = heapBytes / 2 ** 20
  return mebibytes < 80 ? Math.round((100 * 48) / mebibytes) : heapGrowth[2]
}

/**
 * The V8 flags by Node.js major version. The first delays the optimizing compiler, which costs a short run more CPU time than it
 * saves. V8 prints an error for an unknown flag, so other versions keep their defaults.
 */
export const v8Flags: Readonly<Record<string, readonly Flag[]>> = {
  26: [['invocation-count-for-turbofan', 3000, 30_000], heapGrowth],
}

/** The modules of Node.js that most runs load. They come with compiled code too. */
const nodeModules = ['child_process', 'crypto', 'dns', 'fs/promises', 'net', 'timers/promises', 'zlib']

/**
 * Sets the flags. Returns a function that restores the defaults. V8 accepts compiled code only under the flags it was made
 * with, so load and save it under the defaults.
 */
export function tuneV8(): () => void {
  const flags = v8Flags[Number.parseInt(process.versions.node, 10)] ?? []
  const load = createRequire(import.meta.url)
  for (const name of nodeModules) load(`node:${name}`)
  for (const [name, , tuned] of flags) setFlagsFromString(`--${name}=${tuned}`)
  const adjust = (uploads: unknown): void => {
    const growth = uploads === 0 ? heapGrowth[2] : growthOf(getHeapStatistics().used_heap_size)
    setFlagsFromString(`--${heapGrowth[0]}=${growth}`)
  }
  if (flags.includes(heapGrowth)) uploadCount.subscribe(adjust)
  return () => {
    uploadCount.unsubscribe(adjust)
    for (const [name, usual] of flags) setFlagsFromString(`--${name}=${usual}`)
  }
}
