import { inject } from 'vitest'

/** Returns the directory of the lab reserved for this vitest worker. Usage: `openLab(ourLabDir())`. */
export const ourLabDir = (): string => {
  const dir = inject('labDirs')[Number(process.env.VITEST_POOL_ID) - 1]
  if (dir === undefined) throw new Error(`no lab for worker ${process.env.VITEST_POOL_ID}`)
  return dir
}
