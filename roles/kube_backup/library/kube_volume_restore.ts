import { defineModule, ModuleFailure, z } from 'tsplay'
import { bool, creation, nameList, type Phrase, path, refusal } from 'tsplay/kit'
import { workloadFailure } from 'tsplay/roles/lib/applications/failure.js'
import { planRestore, type Repair } from 'tsplay/roles/lib/backup/volumes/plan.js'
import { repairVolumes } from 'tsplay/roles/lib/backup/volumes/restore.js'
import { restoreCommand } from 'tsplay/roles/lib/volumes/loss.js'
import { awaitPods } from 'tsplay/roles/lib/volumes/move/pods.js'
import { type Workplace, workplaceArgs, workplaceOf } from 'tsplay/roles/lib/volumes/workplace.js'

const args = z.strictObject({
  backup: path.nullable().describe('The directory of the backup, or null after a snapshot.'),
  scope: z
    .enum(['cluster', 'missing', 'named'])
    .describe('`cluster`: after the restore of the datastore. Otherwise which volumes to restore.'),
  claims: nameList.default([]).describe('The PVCs of the scope `named`.'),
  discards: bool.default(false).describe('Replace named volumes that exist.'),
  lost: nameList.default([]).describe('The hosts or nodes that are gone.'),
  held: z.array(path).default([]).describe('The paths that `kube_volume_hold` has reserved on all hosts.'),
  ...workplaceArgs,
})

const phrasesOf = ({ volumes, to, unpacks }: Repair): Phrase[] =>
  volumes.map(({ name, claim, saved, replaces }) => {
    if (!unpacks) return `switch the volume ${claim ?? name} to its directory on ${to.node}`
    const phrase = creation(`the volume ${claim} on ${to.node}, as it was at ${saved!.copy!.time}`, 'restore')
    return replaces ? { ...phrase, action: 'change', loss: `the present data of ${claim} is lost` } : phrase
  })

const linesOf = ({ volumes, to, unpacks }: Repair): string[] =>
  volumes.map(
    ({ name, claim, saved }) =>
      `${claim ?? name}: ${unpacks ? `restored on ${to.node}, as it was at ${saved!.copy!.time}` : `found on ${to.node}`}`,
  )

function failure(
  causes: readonly string[],
  backup: string | null,
  isClusterRestored: boolean,
): ModuleFailure {
  const remedy = isClusterRestored
    ? `The cluster itself is restored. Correct the cause${backup === null ? ', and repeat the command' : `, and run ${restoreCommand(backup)}`}`
    : { text: 'Correct the cause, and try again', repeat: true }
  return new ModuleFailure(causes.map((cause) => refusal(cause, remedy))).coded('volume-restore')
}

/** Returns the workloads that are not ready on their volumes in time. */
async function unreadyWorkloads(workplace: Workplace, repairs: readonly Repair[]): Promise<string[]> {
  const end = Date.now() + workplace.wait * 1000
  const problems: string[] = []
  for (const { volumes, workloads } of repairs) {
    const expected = {
      volumes: volumes.map(({ manifest }) => manifest),
      workloads: workloads.map((name) => ({ name, ready: 1 })),
    }
    const { problem } = await awaitPods(workplace, expected, Math.max(0, end - Date.now()) / 1000)
    if (problem) problems.push(problem)
  }
  return problems
}

export const kubeVolumeRestore = defineModule({
  name: 'kube_volume_restore',
  doc: {
    summary: 'Bring back missing volumes, from another node or from a backup',
    description:
      'Runs on a server, and copies to the other hosts. Returns `restored` and `skips`, with a line for each volume.',
    examples: [
      '- kube_volume_restore: { sites: "<%= sites %>", backup: /srv/backups/shop/2026-03-02T040000Z, scope: missing }\n  register: volumes',
    ],
  },
  args,
  probe: (host, given) => planRestore(workplaceOf(host, given), given),
  diff({ backup, scope }, plan) {
    const summary = [
      ...plan.repairs.flatMap(phrasesOf),
      ...[...plan.unused.keys()].map((node) => `release the paths of volumes on ${node}`),
    ]
    // The other volumes come back first, unless the user has named them all.
    if (plan.refusals.length > 0 && (scope === 'named' || plan.repairs.length === 0))
      throw failure(plan.refusals, backup, scope === 'cluster')
    return summary.length > 0 ? { summary, data: plan } : undefined
  },
  resultIsPlan: true,
  result: (_given, { skips, refusals }) => ({ skips: [...skips, ...refusals] }),
  async apply(host, given, { data: plan }) {
    const workplace = workplaceOf(host, given)
    const { done, failures } = await repairVolumes(workplace, plan)
    if (failures.length + plan.refusals.length > 0)
      throw failure([...plan.refusals, ...failures], given.backup, given.scope === 'cluster')
    // After the restore of a datastore, pods may need others that still wait for the removal of old nodes.
    const unready = given.scope === 'cluster' ? [] : await unreadyWorkloads(workplace, done)
    if (unready.length > 0)
      throw workloadFailure('the volumes are restored, but their pods are not ready', unready)
    return { restored: done.flatMap(linesOf) }
  },
})
