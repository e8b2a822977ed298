import type { Installed } from './types.js'

/** The checkpoint that a server keeps until its changed controllers have run. The module kube_unproven writes it. */
export const unprovenRecord = '.tsplay-checkpoint-controllers'

/** Returns the fact `unproven`, from the paths that exist on a host. */
export function unprovenFact(paths: readonly string[]): Pick<Installed, 'unproven'> {
  const has = (name: string) => paths.some((path) => path.endsWith(name))
  return has(unprovenRecord) ? { unproven: has(`${unprovenRecord}/standby`) ? 'standby' : 'changed' } : {}
}
