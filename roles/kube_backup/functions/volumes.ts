import { pure } from 'tsplay'
import { nameList, optionText, type Problem, readFileSync, wrongSetting } from 'tsplay/kit'
import type { Results as ClusterResults } from 'tsplay/roles/kube_cluster/interface.js'
import { type Origin, originProblem } from 'tsplay/roles/lib/backup/origin.js'
import type { Hosts, HostVars, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { Results } from '../interface.js'

/** Returns the first of the hosts that has made a backup in this run, as a list. */
export const kubeBackupMaker = pure(
  (hosts: Hosts, hostvars: HostVars<Partial<Pick<Results, 'kube_new_backup'>>>): Hosts =>
    hosts.filter((host) => hostvars[host]!.kube_new_backup).slice(0, 1),
)

/** Returns the result of the copy of the volumes. */
export const kubeSavedVolumes = pure(
  (hosts: Hosts, hostvars: HostVars<Partial<Pick<Results, 'kube_saved_volumes'>>>) => {
    const { failures = [], silent = {} } =
      hosts.map((host) => hostvars[host]!.kube_saved_volumes).find((each) => each?.lines) ?? {}
    return { failures, silent }
  },
)

/** Returns those of the hosts that have answered the survey. */
export const kubeReadHosts = pure(
  (hosts: Hosts, hostvars: HostVars<Partial<Pick<ClusterResults, 'kube_installation'>>>): Hosts =>
    hosts.filter(
      (host) => hostvars[host]!.kube_installation && !hostvars[host]!.kube_installation.unreachable,
    ),
)

/** Reads `--volumes` as the arguments of kube_volume_restore. */
export const kubeVolumeScope = pure((given: unknown) => {
  const names = nameList.parse(given)
  return String(names) === 'missing'
    ? { scope: 'missing', claims: [] }
    : { scope: 'named', claims: [...new Set(names)] }
})

/** Checks the options of a restore that concern volumes. */
export const kubeVolumeOptionProblems = pure(
  (given: unknown, hasBackup: boolean, discards: boolean): Problem[] => {
    const { scope, claims = [] } = given === undefined ? { scope: 'cluster' } : kubeVolumeScope(given)
    const form = `Use ${optionText('cluster_restore_volumes', 'missing')}, or name PVCs as NAMESPACE/PVC`
    const wrong =
      scope === 'named' && claims.length === 0
        ? ''
        : claims.find((claim) => !/^[^/\s]+\/[^/\s]+$/.test(claim))
    return [
      ...(wrong === undefined
        ? []
        : [wrongSetting('cluster_restore_volumes', `'${wrong}' is no name of a volume`, form)]),
      ...(scope === 'cluster' || hasBackup
        ? []
        : [
            wrongSetting('cluster_restore_volumes', 'only a backup has volumes', {
              text: 'Choose one',
              command: 'backups',
            }),
          ]),
      ...(discards && scope !== 'named'
        ? [
            wrongSetting(
              'discard_volumes',
              'a restore replaces only the volumes that you name',
              `Add ${optionText('cluster_restore_volumes', 'NAMESPACE/PVC')}`,
            ),
          ]
        : []),
    ]
  },
)

/** Returns why the volumes of a backup must not come into this cluster unasked, or null. */
export const kubeVolumeOriginProblem = (backup: string, cluster: Origin): Text =>
  originProblem(JSON.parse(readFileSync(`${backup}/manifest.json`, 'utf8')).origin ?? null, cluster)

/** Returns the passes after the restore of a datastore. Empty agents join only if volumes may need them. */
export const kubeRestorePasses = pure((joining: Hosts, held: readonly string[], hasVolumes: boolean) => [
  ...(joining.length > 0 ? [{ name: 'join', vars: { node: joining.join(), discard_volumes: true } }] : []),
  ...(hasVolumes || held.length > 0 ? [{ name: 'volumes', vars: { kube_held_paths: held } }] : []),
])
