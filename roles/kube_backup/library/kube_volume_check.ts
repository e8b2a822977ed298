import { ModuleFailure, z } from 'tsplay'
import { path, refusal, text } from 'tsplay/kit'
import { savedVolumes } from 'tsplay/roles/lib/backup/volumes/catalog.js'
import { doubleReason, holdersOf } from 'tsplay/roles/lib/backup/volumes/verdict.js'
import { defineReader } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { lookAtNodes } from 'tsplay/roles/lib/volumes/copy/look.js'
import { volumesArgument } from 'tsplay/roles/lib/volumes/loss.js'
import { volumesOf } from 'tsplay/roles/lib/volumes/volumes.js'
import { sizeText } from 'tsplay/roles/lib/volumes/workplace.js'

export const kubeVolumeCheck = defineReader({
  name: 'kube_volume_check',
  doc: {
    summary: 'Look for the directories of volumes before the restore of a datastore',
    description:
      'Fails if two hosts have the directory of a volume. Returns `missing`, the steps for the plan, and `held`: the paths that a kubelet would create. Changes nothing.',
    examples: ['- kube_volume_check: { backup: null, hosts: [server-1, agent-1] }\n  register: found'],
  },
  args: z.strictObject({
    backup: path.nullable().describe('The directory of the backup, or null for a snapshot.'),
    hosts: z.array(text).describe('The hosts to look at.'),
    volumes: volumesArgument,
  }),
  async probe(host, { backup, hosts, volumes }) {
    const saved = (backup === null ? [] : savedVolumes(backup)) ?? []
    const restored = saved.flatMap(({ pv, copy }) =>
      volumesOf([pv], [], []).map((volume) => ({ ...volume, copy })),
    )
    const paths = [...new Set([...volumes, ...restored].map((volume) => volume.path!))]
    const looks = await lookAtNodes(
      { hostOf: (name) => host.peer!(name) },
      paths.length > 0 ? hosts : [],
      paths,
    )
    const doubles = paths.flatMap((each) => {
      const holders = holdersOf(each, looks, 'filled')
      return holders.length > 1
        ? refusal(doubleReason(each, holders), {
            text: 'If a move is unfinished, finish it',
            command: 'cluster',
          })
        : []
    })
    if (doubles.length > 0)
      throw new ModuleFailure(doubles).coded('volume-restore').concluding('Nothing was changed')
    const isMissing = ({ path: own, copy }: (typeof restored)[number]): boolean =>
      copy !== undefined &&
      holdersOf(own!, looks, 'filled').length === 0 &&
      !(copy.isEmpty && holdersOf(own!, looks, 'empty').length > 0)
    return {
      missing: restored.filter(isMissing).map(({ claim, copy }) => ({
        action: 'apply' as const,
        name: `volume ${claim}`,
        note: `${sizeText(copy!.kib)} from the backup`,
      })),
      held: [
        ...new Set(
          [...volumes, ...restored].flatMap((volume) => (volume.createsDirectory ? volume.path! : [])),
        ),
      ],
    }
  },
})
