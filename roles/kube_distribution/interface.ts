import type { EtcdMember } from 'tsplay/roles/kube_cluster/lib/cluster-view.js'
import type { ClusterInfo, TaskResult, Text } from 'tsplay/roles/kube_cluster/lib/types.js'

export interface Params {
  /** Whether the server has no installation, so that the step `nodes` skips it. Default: false. */
  kube_is_empty?: boolean
}

export interface Results {
  kube_check: { problems: readonly string[]; warnings: readonly string[] }
  cgroup_look: TaskResult
  kube_removed: TaskResult
  kube_status_probe: TaskResult & { stdout: string }
  /** Null before the survey. */
  kube_cluster_info: ClusterInfo | null
  kube_outside_info: { results?: readonly (ClusterInfo & { item: string })[] } | null
  kube_status_members: {
    /** The problems of NetworkPolicies that nothing enforces. */
    policies?: readonly string[]
    problems?: readonly string[]
    warnings?: readonly string[]
    agentless?: readonly EtcdMember[]
    voters?: Readonly<Record<string, boolean>>
  }
  /** Warnings about former defaults that the cluster still has. */
  kube_status_risks: readonly string[]
  /** Set if no server answers, and the servers upload to S3. */
  kube_status_snapshot: { time: number | null; has_token: boolean }
  kube_status_backups: { age?: number | null; problem?: Text; warning?: Text }
  kube_status_cache: { stdout?: string }
  kube_status_log: { cause: Text; errors: readonly string[] }
  kube_digests: readonly string[]
  kube_test_image: Text
}
