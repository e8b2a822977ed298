import { defineControl, z } from 'tsplay'
import { kubeControllerPath } from 'tsplay/roles/kube_common/functions/paths.js'
import { exposureWarning, ignoreEarlier, layouts } from 'tsplay/roles/lib/backup/key-directories.js'

export const kubeIgnoreEarlierKeys = defineControl({
  name: 'kube_ignore_earlier_keys',
  doc: {
    summary: 'Keep the backups and kubeconfigs of earlier runs out of git',
    description: 'Treats their existing directories as `kube_ignore_keys` does.',
    examples: ['- kube_ignore_earlier_keys: {}\n  run_once: true'],
  },
  args: z.strictObject({}),
  run(_, { checkMode, scope, setSummary }) {
    if (checkMode) return {}
    const read = (name: string): unknown => {
      try {
        return scope.lookup(name)?.value
      } catch {
        // Only the command that uses the setting reports its error.
        return undefined
      }
    }
    const project = read('inventory_dir') ?? '.'
    const directories = [
      [`${project}/backups`, layouts.backups],
      [read('backup_dir'), layouts.backups],
      [`${project}/kubeconfigs`, layouts.kubeconfigs],
      [read('k3s_upgrade_fetch'), layouts.snapshots],
    ] as const
    const exposed = directories.flatMap(([path, layout]) =>
      typeof path === 'string' ? ignoreEarlier(kubeControllerPath(path), layout) : [],
    )
    for (const path of new Set(exposed)) setSummary(exposureWarning(path))
    return {}
  },
})
