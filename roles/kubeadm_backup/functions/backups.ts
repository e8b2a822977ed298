import { pure } from 'tsplay'
import { expiredBackups } from 'tsplay/roles/kube_cluster/lib/backups.js'

export const kubeadmExpiredBackups = pure((names: readonly string[], newest: string, keep: number) => [
  ...expiredBackups({ names, newest, keep }),
  ...names.filter((name) => /^\.\d.*\.part$/.test(name)),
])
