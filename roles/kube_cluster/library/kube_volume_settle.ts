import { defineModule, ModuleFailure, z } from 'tsplay'
import { clientFor } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { settle } from 'tsplay/roles/lib/volumes/move/settle.js'
import { volumeNames } from 'tsplay/roles/lib/volumes/provisioned.js'
import { type MoveRecord, readRecords, releaseNodes } from 'tsplay/roles/lib/volumes/record.js'
import { workplaceArgs, workplaceOf } from 'tsplay/roles/lib/volumes/workplace.js'

const subjectOf = ({ reason, volumes, to }: MoveRecord): string =>
  `the ${reason} of ${volumeNames(volumes)} to ${to.node}`

export const kubeVolumeSettle = defineModule({
  name: 'kube_volume_settle',
  doc: {
    summary: 'Finish or undo the moves of volumes that an earlier run has left',
    description:
      'Runs on a server. Returns `unfinished`: why some remain. That fails no run, because the run may repair their pods.',
    examples: [
      '- kube_volume_settle: { sites: "<%= sites %>", kubectl: <%= kube_kubectl %> }\n  register: settled',
    ],
  },
  args: z.strictObject(workplaceArgs),
  probe: (host, args) => readRecords(clientFor(host, args)),
  diff: (_args, records) => ({
    summary:
      records.length > 0
        ? records.map(
            (record) =>
              `${record.stage === 'copying' || record.stage === 'parked' ? 'undo' : 'finish'} ${subjectOf(record)}`,
          )
        : ['remove the label of a move of volumes'],
    data: records,
  }),
  async apply(host, args, { data: records }) {
    const workplace = workplaceOf(host, args)
    const unfinished: string[] = []
    for (const record of records)
      await settle(workplace, record).then(
        (left) =>
          left.length > 0 &&
          unfinished.push(
            `${subjectOf(record)} may have left a copy on ${left.join(' and ')}, which does not answer`,
          ),
        (error: unknown) => {
          if (!(error instanceof ModuleFailure) || error.problemCode === 'interrupted') throw error
          unfinished.push(error.message)
        },
      )
    await releaseNodes(workplace.client)
    return { unfinished }
  },
})
