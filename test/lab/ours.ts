import { join } from 'node:path'
import { inject } from 'vitest'
import { claim } from './lock.js'

let claimed: string | undefined

/**
 * Returns the directory of the lab reserved for this vitest worker. Usage: `openLab(ourLabDir())`.
 * VITEST_POOL_ID cannot select the lab: in a run of several projects, two workers can get the same value.
 */
export const ourLabDir = (): string => {
  claimed ??= inject('labDirs').find((_, index) => claim(join(inject('labClaims'), `${index}`)))
  if (claimed === undefined) throw new Error('other workers have claimed all labs')
  return claimed
}
