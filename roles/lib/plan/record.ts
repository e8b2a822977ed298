import type { Control } from 'tsplay'
import type { Recorded } from './summary.js'

/** Returns the variable `kube_plan_steps` with more entries. The hosts of a batch get the same `batch`. */
export function withEntries(
  { scope }: Control,
  entries: readonly Omit<Recorded, 'time' | 'batch'>[],
): Recorded[] {
  const read = (name: string): unknown => scope.lookup(name)?.value
  const batch = `${read('ansible_play_name')} ${(read('ansible_play_batch') as readonly string[])[0]}`
  const earlier = (read('kube_plan_steps') ?? []) as readonly Recorded[]
  return [...earlier, ...entries.map((entry) => ({ ...entry, time: now(), batch }))]
}

/** Orders plans and entries, also after `--resume`. */
export const now = (): number => performance.timeOrigin + performance.now()
