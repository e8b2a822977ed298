import type { SystemFacts, TaskResult } from 'tsplay/roles/lib/cluster/types.js'

export interface Results {
  node_prep_boot_probe: TaskResult
}

export interface Variables {
  node_prep_is_selinux: boolean
  node_prep_old_iptables: boolean
  node_prep_os: SystemFacts['os']
}
