import { z } from 'tsplay'
import { text } from 'tsplay/kit'
import { defineReader } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { discardsArgument } from 'tsplay/roles/lib/volumes/loss.js'
import { planMoves, summaryOfMoves } from 'tsplay/roles/lib/volumes/move/plan.js'
import { readStorage } from 'tsplay/roles/lib/volumes/place/survey.js'
import { workplaceArgs, workplaceOf } from 'tsplay/roles/lib/volumes/workplace.js'

export const kubeVolumePlan = defineReader({
  name: 'kube_volume_plan',
  doc: {
    summary: 'Choose the nodes that get the volumes of leaving nodes',
    description:
      'Runs on a server, and measures on the other hosts. Returns `plan`, for `kube_plan`. Changes nothing.',
    examples: [
      '- kube_volume_plan: { sites: "<%= sites %>", request: { leaving: [agent-2], drained: [agent-2] } }\n  register: found',
    ],
  },
  args: z.strictObject({
    request: discardsArgument
      .extend({
        leaving: z.array(text).describe('All nodes that leave.'),
        drained: z.array(text).describe('Those of them that work.'),
      })
      .describe('The nodes that leave, and the volumes to discard.'),
    ...workplaceArgs,
  }),
  async probe(host, args) {
    const workplace = workplaceOf(host, args)
    return {
      plan: summaryOfMoves(await planMoves(workplace, await readStorage(workplace.client), args.request)),
    }
  },
})
