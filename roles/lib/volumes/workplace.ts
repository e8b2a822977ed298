import { type ApplyHost, ModuleFailure, type ProbeHost, z } from 'tsplay'
import { seconds, text } from 'tsplay/kit'
import { apiArgs, clientFor } from '../kubernetes/api/module.js'
import type { Client } from '../kubernetes/client.js'
import type { Labels } from '../kubernetes/selectors.js'

/** A node, as the inventory and the survey know it. */
export interface Site {
  readonly node: string
  /** Its host, or null if the inventory has none. */
  readonly host: string | null
  /** `empty`: the host was reinstalled. `unread`: it does not answer, or is not in the run. */
  readonly state: 'installed' | 'empty' | 'unread'
  /** The groups of its host. */
  readonly groups: readonly string[]
  /** Whether it joins in this run, to take over from others. */
  readonly isSuccessor?: boolean
  /** Set while it has not joined: what the inventory gives it. */
  readonly arriving?: { readonly labels: Labels; readonly taints: readonly string[] }
}

/** The arguments of the modules that run on a server, and work on the volumes of other nodes. */
export const workplaceArgs = {
  sites: z.unknown().describe('The nodes and their hosts, from `kubeSites`.') as z.ZodType<readonly Site[]>,
  distribution: text.default('k3s').describe('The distribution.'),
  wait: seconds.default(300).describe('How long to wait for pods, in seconds.'),
  ...apiArgs,
}

export interface Workplace<Host extends ProbeHost = ApplyHost> {
  /** The server. */
  readonly host: Host
  readonly client: Client
  readonly sites: readonly Site[]
  readonly wait: number
  /** The part of a node's disk that stays free. It is 5 % above the limit at which the kubelet evicts pods. */
  readonly reserve: number
  /** Returns the host of a node, or undefined if the survey has not read it. */
  hostOf(node: string): Host | undefined
}

export function workplaceOf<Host extends ProbeHost>(
  host: Host,
  args: z.output<z.ZodObject<typeof workplaceArgs>>,
): Workplace<Host> {
  const { sites, wait } = args
  const hosts = new Map(
    sites.flatMap((site) => (site.host === null || site.state === 'unread' ? [] : [[site.node, site.host]])),
  )
  return {
    host,
    client: clientFor(host, args),
    sites,
    wait,
    reserve: args.distribution === 'k3s' ? 0.1 : 0.2,
    hostOf: (node) => (hosts.has(node) ? (host.peer!(hosts.get(node)!) as Host) : undefined),
  }
}

/** Returns a handler for `catch` that says what a lost peer means. Other failures stay. */
export const onLoss =
  <T>(meaning: (failure: ModuleFailure) => T) =>
  (error: unknown): T => {
    if (error instanceof ModuleFailure && error.fields.lost) return meaning(error)
    throw error
  }

export function sizeText(kib: number): string {
  return kib < 1024 ** 2 ? `${Math.max(1, Math.ceil(kib / 1024))} MiB` : `${(kib / 1024 ** 2).toFixed(1)} GiB`
}
