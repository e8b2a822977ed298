import type { Status } from './result.js'

/** The host facts that the shipped roles use. */
export interface SystemFacts {
  readonly init: string
  readonly arch: string
  readonly hostname: string
  readonly apparmor: boolean
  readonly selinux: string
  readonly raspberry_pi: string | null
  readonly cmdline: string
  readonly cgroup: { readonly version: 1 | 2 | null; readonly controllers: readonly string[] }
  readonly os: {
    readonly id: string
    readonly family: string
    readonly version: string
    readonly major: string
  }
  readonly network?: NetworkFacts
}

/** The installation facts that every distribution provides in its own fact group. */
export interface Installed {
  readonly role: 'server' | 'agent' | null
  readonly service: string | null
  readonly installed: string | null
  /** Set if an unfinished restore has begun to replace the data of this server. */
  readonly restoring?: boolean
  /** The URL in the settings of a k3s node through which it joins. */
  readonly server?: Text
  readonly unfinished?: readonly UnfinishedOperation[]
  /** Set if the controllers of this server have not run since their change. With `standby`, a run has seen another server lead. */
  readonly unproven?: 'changed' | 'standby'
  readonly empty_token?: EmptyToken
}

/** An operation that has left its mark on a host, and that `apply` does not finish. */
export type UnfinishedOperation =
  'token' | 'service-key' | 'ca' | 'certificates' | 'encryption' | 'encryption-key'

export const halfways = ['start', 'upgrade', 'removal', 'restore'] as const

/** The change in whose middle a run has left the service of a host. `apply` finishes a start or an upgrade, and undoes the others. */
export type Halfway = (typeof halfways)[number]

/** The token file of a server that has lost its content. */
export interface EmptyToken {
  readonly file: string
  /** Whether the server cannot start with it. A server with a token in its settings writes the file again. */
  readonly fatal: boolean
}

export interface NetworkFacts {
  readonly default_ipv4?: { readonly address: string | null }
  readonly default_ipv6?: { readonly address: string | null }
}

/** The registered result of a command or of `slurp`. */
export interface TaskResult extends Status {
  readonly rc?: number
  readonly stdout?: string
  readonly stderr?: string
  readonly stdout_lines?: readonly string[]
  readonly text?: string
  readonly content?: string
}

/** The registered result of a loop. */
export interface LoopResult<Item = unknown> extends Status {
  readonly results?: readonly (TaskResult & { readonly item: Item })[]
}

/** A node that leaves the cluster. */
export interface LeavingNode {
  readonly ready: boolean
  readonly cordoned: boolean
  readonly version: Text
  readonly name: string
  readonly host: string | null
  readonly server: boolean
  readonly addresses: readonly string[]
  readonly member: { readonly name: string; readonly address: string } | null
}

export type Text = string | null

/** The type of `hostvars`. `Variables` lists those that a function reads, with the types of their roles' interface.ts. `npm run check:roles` checks each call. */
export type HostVars<Variables> = Readonly<Record<string, Variables>>

export type Hosts = readonly string[]

export interface FirewallPeer {
  readonly host: string
  readonly node_ips: readonly string[]
  readonly address: string
  readonly facts: NetworkFacts | null
}

export interface NftRule {
  readonly comment: string
  readonly rule: string
}

/** The result of the module kube_removal_plan. */
export interface Removal {
  readonly api_host: string
  readonly answering: Hosts
  readonly nodes: readonly { readonly host: string }[]
  readonly leave: readonly LeavingNode[]
}

/** A server's result from the distribution's `nodes` step. */
export interface ClusterInfo {
  readonly nodes?: readonly {
    readonly name: string
    readonly etcd?: boolean
    readonly record?: string | undefined
    readonly labels?: Readonly<Record<string, string>> | undefined
  }[]
  /** Set if the request for the nodes has failed. */
  readonly down?: boolean
  /** The voters that its etcd lists while that has no leader, by the names of their nodes. */
  readonly leaderless?: readonly { readonly name: string; readonly address: string }[]
  readonly answered?: boolean
  /** Whether it listed the nodes, even if it could not list the etcd members. */
  readonly responds?: boolean
  readonly unreachable?: boolean
  readonly error?: string
  readonly msg?: string
}

/** Settings by name, as in a configuration file. */
export type Settings = Readonly<Record<string, unknown>>

/** A Helm chart, as the inventory lists it. */
export interface Chart {
  readonly name: string
  readonly chart?: string
  readonly namespace?: string
  readonly repo?: string
  readonly version?: string
  readonly values?: unknown
  readonly force_conflicts?: boolean
  readonly state?: string
  readonly spec?: object
}
