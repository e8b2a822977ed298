import { defineControl, z } from 'tsplay'
import { kubeControllerPath } from 'tsplay/roles/kube_cluster/functions/paths.js'
import { ignoreDirectory, layouts } from '../lib/key-directories.js'

export const kubeIgnoreEarlierKeys = defineControl({
  name: 'kube_ignore_earlier_keys',
  doc: {
    summary: 'Keep the backups and kubeconfigs of earlier runs out of git',
    description: 'Treats their existing directories as `kube_ignore_keys` does, without a warning.',
    examples: ['- kube_ignore_earlier_keys: {}\n  run_once: true'],
  },
  args: z.strictObject({}),
  run(_, { checkMode, scope }) {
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
    for (const [path, layout] of directories)
      if (typeof path === 'string') ignoreDirectory(kubeControllerPath(path), layout)
    return {}
  },
})
