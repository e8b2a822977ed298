import { defineModule, ModuleFailure, z } from 'tsplay'
import { bool, nameList, path, seconds, text } from 'tsplay/kit'
import { isCopyable, saveVolumes } from 'tsplay/roles/lib/backup/volumes/backup.js'
import { failOnDisk } from 'tsplay/roles/lib/backup/volumes/files.js'
import { fullName } from 'tsplay/roles/lib/kubernetes/api/fields.js'
import { list } from 'tsplay/roles/lib/kubernetes/api/list.js'
import { concurrent } from 'tsplay/roles/lib/kubernetes/api/module.js'
import { poll } from 'tsplay/roles/lib/kubernetes/readiness.js'
import { describeVolume } from 'tsplay/roles/lib/volumes/loss.js'
import { readStorage } from 'tsplay/roles/lib/volumes/place/survey.js'
import { liveClaims } from 'tsplay/roles/lib/volumes/provisioned.js'
import { sizeText, type Workplace, workplaceArgs, workplaceOf } from 'tsplay/roles/lib/volumes/workplace.js'

const args = z.strictObject({
  backup: path.describe('The directory of the backup on the controller.'),
  with_volumes: bool.default(true).describe('Whether to copy them. Otherwise the backup only lists them.'),
  exclude: nameList
    .refine(
      (patterns) => patterns.every((pattern) => pattern.includes('/')),
      'each pattern must be NAMESPACE/PVC, such as media/*',
    )
    .default([])
    .describe('Patterns of the PVCs to leave out.'),
  pause: seconds
    .refine((value) => value > 0, 'must be more than 0')
    .default(10)
    .describe('The longest pause of a pod, in seconds.'),
  hosts: z.array(text).describe('The hosts of the run.'),
  ...workplaceArgs,
})

type Result = {
  readonly changed: boolean
  readonly lines: string[]
  readonly failures: string[]
  readonly silent: Record<string, string[]>
  readonly claims?: string[]
}

async function save(workplace: Workplace, given: z.output<typeof args>): Promise<Result> {
  const { host, client } = workplace
  // The server may just have been started again.
  const read = () => Promise.all([readStorage(client), list(concurrent(client), 'persistentvolumeclaims')])
  const [storage, claims] = await poll(
    host,
    { wait_timeout: client.timeout / 2, wait_sleep: 1 },
    read,
    Boolean,
  )
  const fates = await saveVolumes(workplace, storage, claims, { ...given, withVolumes: given.with_volumes })
  const [saved, left, failures] = [[], [], []] as [string[], string[], string[]]
  const silent: Result['silent'] = {}
  for (const [{ claim }, fate] of fates) {
    if (fate.kind === 'saved') saved.push(`${claim} (${sizeText(fate.kib)})`)
    else if (fate.kind === 'unreachable') silent[fate.host] = [...(silent[fate.host] ?? []), claim!]
    else if (fate.kind === 'failed') failures.push(`the backup lacks ${claim}: ${fate.reason}`)
    else left.push(`${claim} (${fate.reason})`)
  }
  const others = storage.volumes.filter((volume) => !isCopyable(volume)).map(describeVolume)
  const lines = [
    saved.length > 0
      ? `the backup has the volumes ${saved.sort().join(', ')}`
      : `the backup has no volume data${storage.volumes.length === 0 ? '; the cluster has none' : ''}`,
    ...(left.length > 0 ? [`left out: ${left.join(', ')}`] : []),
    ...(others.length > 0 ? [`not included, so back these up separately: ${others.join(', ')}`] : []),
  ]
  const existing = [...claims.map(fullName), ...liveClaims(storage.volumes.map(({ manifest }) => manifest))]
  return { lines, failures, silent, claims: [...new Set(existing)], changed: saved.length > 0 }
}

export const kubeVolumeBackup = defineModule({
  name: 'kube_volume_backup',
  doc: {
    summary: 'Add the volumes of local-path to a backup',
    description:
      'Runs on a server, and copies from the other hosts. A volume that fails does not fail the task: it returns `failures`, the PVCs of each ' +
      'host in `silent`, `lines` for the user, and `claims`: all PVCs of the cluster.',
    examples: [
      '- kube_volume_backup: { sites: "<%= sites %>", backup: /srv/backups/shop/2026-03-02T040000Z, hosts: [agent-1] }\n  register: saved',
    ],
  },
  args,
  probe: async () => ({}),
  diff: () => ({ summary: ['copy the volumes'], data: undefined }),
  apply(host, given): Promise<Result> {
    // The survey of a backup reads only the servers.
    const sites = given.sites.map((site) => ({ ...site, state: 'installed' as const }))
    return save(workplaceOf(host, { ...given, sites }), given)
      .catch(failOnDisk)
      .catch((error: unknown) => {
        if (!(error instanceof ModuleFailure)) throw error
        const failures = given.with_volumes ? [`the backup lacks the volumes: ${error.message}`] : []
        return { lines: ['the volumes could not be listed'], failures, silent: {}, changed: false }
      })
  },
})
