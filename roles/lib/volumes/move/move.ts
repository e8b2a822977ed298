import { ModuleFailure } from 'tsplay'
import { evictionOptions, type Vacated } from '../../applications/vacate.js'
import { planEviction } from '../../kubernetes/eviction.js'
import { copyChanges, copyInUse, type Route } from '../copy/copy.js'
import { progressOf } from '../copy/pipe.js'
import { directoryOf, volumeNames } from '../provisioned.js'
import type { Workplace } from '../workplace.js'
import type { Move } from './plan.js'
import { stopPods } from './pods.js'
import { relocate } from './relocate.js'
import { moveFailure } from './settle.js'

/**
 * Moves a group of volumes, and evicts its pods under the rules of the drain.
 * @param isForced whether pods are deleted after the time limit of the drain. They must still end.
 * @throws ModuleFailure
 */
export async function moveVolumes(
  workplace: Workplace,
  move: Move,
  drain: NonNullable<Vacated['drain']>,
  isForced: boolean,
): Promise<void> {
  const { from, to } = move
  const volumes = move.volumes.map(({ manifest }) => manifest)
  const options = evictionOptions(drain)
  const { obstacles } = planEviction(move.pods, options)
  if (obstacles.length > 0 && !isForced)
    throw moveFailure(
      `${volumeNames(volumes)} cannot move, because cluster_drain keeps its pods: ${obstacles.join('; ')}`,
    )
  const progress = progressOf(workplace.host, `the copy of ${volumeNames(volumes)} to ${to.node}`, move.kib)
  const [source, target] = [workplace.hostOf(from)!, workplace.hostOf(to.node)!]
  const routes = volumes.map(
    (volume): Route => ({ source, target, directory: directoryOf(volume), progress }),
  )
  const stop = (disable_eviction: boolean) =>
    stopPods(workplace, volumes, {
      node: from,
      seconds: drain.timeout,
      endingOf: () => ({ ...options, disable_eviction }),
    })
  await relocate(workplace, {
    ...{ reason: 'move', from, to, volumes },
    async copy() {
      for (const route of routes) await copyInUse(route)
    },
    async complete() {
      let left = await stop(options.disable_eviction)
      if (left && isForced) left = await stop(true)
      if (left) throw new ModuleFailure(`after ${drain.timeout} s, ${left}`)
      for (const route of routes) await copyChanges(route)
    },
  })
}
