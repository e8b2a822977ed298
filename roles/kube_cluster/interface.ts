import type { FoundAddress } from 'tsplay/roles/lib/address/addresses.js'
import type { EtcdMember } from 'tsplay/roles/lib/cluster/cluster-view.js'
import type { ClusterInfo, Hosts, Settings, TaskResult, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { Description } from 'tsplay/roles/lib/inventory/adopt/description.js'
import type { Outcome } from 'tsplay/roles/lib/membership/outcome.js'
import type { Gathered, Installations } from 'tsplay/roles/lib/ownership/installations.js'
import type { Owner } from 'tsplay/roles/lib/ownership/owner.js'
import type { Absence } from 'tsplay/roles/lib/state/state.js'
import type { Volume } from 'tsplay/roles/lib/volumes/volumes.js'

export interface Results {
  kube_found_addresses: Readonly<Record<string, FoundAddress>>

  kube_check: { problems: readonly string[]; warnings: readonly string[] }
  cgroup_look: TaskResult
  kube_removed: { nodes?: readonly Outcome[] }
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
  kube_status_risks: Partial<
    Record<'agent-token' | 'plain-secrets' | 'retired-token' | 'scheduled-backup', readonly string[]>
  >
  /** Set if no server answers, and the servers upload to S3. */
  kube_status_snapshot: { time: number | null; has_token: boolean; token_prefix: string | null }
  kube_status_backups: { age?: number | null; problem?: Text; warning?: Text }
  kube_status_cache: { stalled?: boolean }
  kube_status_log: { cause: Text; errors: readonly string[]; crashing?: boolean; indirect?: boolean }
  kube_digests: readonly string[]
  kube_test_image: Text

  /** It has no installations if the host is unreachable. */
  kube_installation: Installations & TaskResult
  kube_owner: Owner
  /** Whether roles use the settings of the installed node. */
  kube_keeps_settings: boolean

  /** Set if an agent of the run does not answer. */
  kube_absences: { agents: readonly Absence[]; lines: readonly string[] }

  kube_volume_list: TaskResult & { volumes?: readonly Volume[] }
  kube_volume_directories: TaskResult
  kube_awaited_volumes: { volumes?: readonly Volume[]; nodes?: readonly string[] }
  /** The directories that Pending pods need on this host, and that do not exist. */
  kube_missing_directories: TaskResult
}

export interface Params {
  kube_description: Description

  /** Default: this host. */
  kube_ca_host?: Text

  /** Whether the server has no installation, so that the step `nodes` skips it. Default: false. */
  kube_is_empty?: boolean

  /** For the step `resume`: the server, the mark of its checkpoint, and the restored paths. */
  kube_resumed: { host: string; mark: string; paths: readonly string[] }

  kube_downloads: readonly Download[]
  kube_architectures: readonly string[]

  /** False: roles use the settings of installed nodes, not those of the inventory. Default: true. */
  kube_configures?: boolean
  /** Whether the operation is a restore. Default: false. */
  kube_restores?: boolean
  /** Facts that the caller has just gathered. Default: the role reads the host. */
  kube_fresh_facts?: Gathered

  /** What a skipped node misses, if it is not the inventory. */
  kube_skip_misses?: Text
  /** The change of this run that would lock a skipped node out. */
  kube_skip_lockout?: Text
  /** The hosts and nodes that the command removes, which may be down. */
  kube_skip_except?: readonly string[]
  /** The sizes to which the command shrinks pools. */
  kube_skip_sizes?: readonly { pool: string; size: unknown }[]

  kube_is_first_survey?: boolean
  kube_survey_facts?: readonly string[] | null
  /** Continues the message "no server answers". Default: nothing. */
  kube_answer_needed?: string
  kube_key_host: string | null

  /** The server to ask. Default: `kube_kubectl_host`. */
  kube_volumes_host?: Text
  /** The names of the nodes that leave. */
  kube_volumes_leaving: readonly string[]
  /** The claims of Pending pods. */
  kube_awaited_claims: readonly { claim: string; pod: string }[]
}

export interface Inputs {
  /** `tsplay init --from` sets this and the following. */
  kube_inventory_file: string
  kube_login: Settings
  kube_new_name: string

  /** Whether the command saves a plan, or compares one. */
  tsplay_needs_key: boolean
  /** Whether the command prints only the summary `Result`. */
  tsplay_result: boolean
}

export interface Variables {
  kube_successor_hosts: Hosts
  kube_discards: { discardVolumes: boolean; discardClaims: readonly string[] }
  kube_volume_access: { distribution: string; wait: number; kubectl: string; timeout: number }
  kube_api_names: readonly string[]
  kube_reset_report: { found: string[]; remaining: string[] }
  kube_unread_servers: Hosts
}

export interface Download {
  readonly url: string
  readonly dest: string
  /** The SHA-256, or the URL of a checksum file. A checksum file itself has none, and is read in each run. */
  readonly sha256?: string
  readonly mode?: string
}
