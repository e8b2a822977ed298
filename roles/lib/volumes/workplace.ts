import { type ApplyHost, ModuleFailure, type ProbeHost, z } from 'tsplay'
import { bool, seconds, text } from 'tsplay/kit'
import { apiArgs, clientFor } from '../kubernetes/api/module.js'
import type { Client } from '../kubernetes/client.js'

/** A node, as the inventory and the survey know it. */
const siteArgument = z.strictObject({
  node: text,
  /** Its host, or null if the inventory has none. */
  host: text.nullable(),
  /** `empty`: the host was reinstalled. `unread`: it does not answer, or is not in the run. */
  state: z.enum(['installed', 'empty', 'unread']),
  /** The groups of its host. */
  groups: z.array(text).readonly(),
  /** Whether it joins in this run, to take over from others. */
  isSuccessor: bool.optional(),
  /** Set while it has not joined: what the inventory gives it. */
  arriving: z.strictObject({ labels: z.record(text, text), taints: z.array(text).readonly() }).optional(),
})

export type Site = Readonly<z.output<typeof siteArgument>>

/** The arguments of the modules that run on a server, and work on the volumes of other nodes. */
export const workplaceArgs = {
  sites: z.array(siteArgument).describe('The nodes and their hosts, from `kubeSites`.'),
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
