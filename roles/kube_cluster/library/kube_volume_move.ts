import { defineModule, ModuleFailure, z } from 'tsplay'
import { bool } from 'tsplay/kit'
import { nodeName } from 'tsplay/roles/lib/kubernetes/args.js'
import { drainArgs } from 'tsplay/roles/lib/kubernetes/node-args.js'
import { discardsArgument, isDiscarded, lossRefusal } from 'tsplay/roles/lib/volumes/loss.js'
import { moveVolumes } from 'tsplay/roles/lib/volumes/move/move.js'
import { planMoves } from 'tsplay/roles/lib/volumes/move/plan.js'
import { settle } from 'tsplay/roles/lib/volumes/move/settle.js'
import { readStorage } from 'tsplay/roles/lib/volumes/place/survey.js'
import { workplaceArgs, workplaceOf } from 'tsplay/roles/lib/volumes/workplace.js'

export const kubeVolumeMove = defineModule({
  name: 'kube_volume_move',
  doc: {
    summary: 'Move the volumes of local-path away from cordoned nodes',
    description:
      'Runs on a server, and copies through the controller. It chooses the targets again. Returns `moved`, with a line for each move.',
    examples: [
      '- kube_volume_move: { sites: "<%= sites %>", leaving: [agent-2], nodes: [{ name: agent-2, drain: {} }], discards: {} }',
    ],
  },
  args: z.strictObject({
    leaving: z.array(nodeName).describe('All nodes that leave.'),
    nodes: z
      .array(z.object({ name: nodeName, drain: drainArgs }))
      .describe('Those that work, with the options of their drains.'),
    discards: discardsArgument.describe('The volumes that do not move.'),
    force: bool.default(false).describe('Delete the pods that the drain cannot evict.'),
    ...workplaceArgs,
  }),
  probe: async () => ({}),
  diff: ({ leaving }) => ({
    summary: leaving.map((name) => `move the volumes of node ${name}`),
    data: undefined,
  }),
  async apply(host, args) {
    const { leaving, nodes, discards } = args
    const workplace = workplaceOf(host, args)
    const before = await readStorage(workplace.client)
    const kept = new Set(
      before.volumes.flatMap((volume) => (isDiscarded(volume, discards) ? [] : volume.name)),
    )
    // The source of an unfinished move may have the only whole directory.
    const unfinished = before.records.filter(
      ({ from, to, volumes }) =>
        (leaving.includes(from) || leaving.includes(to.node)) &&
        volumes.some(({ metadata }) => kept.has(metadata.name)),
    )
    for (const record of unfinished) await settle(workplace, record)
    const storage = unfinished.length > 0 ? await readStorage(workplace.client) : before
    const { moves, obstacles } = await planMoves(workplace, storage, {
      leaving,
      drained: nodes.map(({ name }) => name),
      ...discards,
    })
    const stuck = storage.volumes.filter(({ name }) => obstacles[name])
    if (stuck.length > 0)
      throw new ModuleFailure(lossRefusal(stuck, '', obstacles)).concluding('No node was removed')
    for (const move of moves)
      await moveVolumes(workplace, move, nodes.find(({ name }) => name === move.from)!.drain, args.force)
    const moved = moves.map(
      ({ volumes, to }) =>
        `${volumes.map(({ name, claim }) => claim ?? name).join(', ')}: moved to ${to.node}`,
    )
    return { moved, changed: moves.length + unfinished.length > 0 }
  },
})
