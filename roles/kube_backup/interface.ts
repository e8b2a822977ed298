import type { Identity } from 'tsplay/roles/kube_cluster/lib/identity.js'

export interface Params {
  kube_backup: { staging_dir: string; name: string; identity: Identity | null }
}
