import { type Problem, wrongSetting } from 'tsplay/kit'
import type { Settings } from '../cluster/types.js'

/** k3s takes a switch as a boolean or as text. */
export const isOn = (value: unknown): boolean => /^(true|t|1)$/i.test(String(value))

const useEtcd =
  'Or move to embedded etcd, with cluster-init: true in server_config_yaml. That cannot be undone'

/** Refuses the settings of a k3s server that promise snapshots, or their upload, and have no effect. k3s ignores them in silence. */
export function snapshotSettingProblems(
  settings: Settings,
  datastore: 'etcd' | 'sqlite' | 'external',
): Problem[] {
  const namesBucket = ['etcd-s3-bucket', 'etcd-s3-config-secret'].filter(
    (name) => settings[name] && !('etcd-s3' in settings),
  )
  if (datastore === 'etcd')
    return namesBucket.map((name) =>
      wrongSetting(
        'server_config_yaml',
        `k3s uploads no scheduled snapshot, because ${name} needs etcd-s3`,
        'Add etcd-s3: true to server_config_yaml',
        'If you upload snapshots only by hand, add etcd-s3: false',
      ),
    )
  const unused = [
    ...(isOn(settings['etcd-s3']) ? ['etcd-s3'] : namesBucket),
    ...['dir', 'retention', 'schedule-cron']
      .map((name) => `etcd-snapshot-${name}`)
      .filter((name) => name in settings),
  ]
  if (unused.length === 0) return []
  const cause = `k3s ignores ${unused.join(', ')}, because it takes snapshots only of embedded etcd, and the data is in`
  return [
    datastore === 'sqlite'
      ? wrongSetting(
          'server_config_yaml',
          `${cause} SQLite`,
          'Remove these settings. Schedule backups with cluster_backup_interval, and upload them with cluster_backup_command',
          useEtcd,
        )
      : wrongSetting(
          'server_config_yaml',
          `${cause} an external database`,
          'Remove these settings, and back up the database with its own tools',
        ),
  ]
}
