import type { Finding } from 'tsplay'
import { bool } from 'tsplay/kit'
import type { Cluster } from './cluster.js'

/** The options that accept a risk, and what each lets a run do. They count only on the command line, or after a question. */
export const consents: ReadonlyMap<string, string> = new Map([
  ['confirm', 'delete or overwrite the cluster'],
  ['force', 'pass a failed drain and other safety checks'],
  ['cluster_force_drain', 'pass a failed drain'],
  ['cluster_remove_force', 'pass the checks of a removal'],
  ['k3s_reset_force', 'reset hosts that the cluster needs'],
  ['unlock_force', 'release the locks of other runs'],
  ['discard_claims', 'lose those volumes'],
  ['discard_data', 'delete data'],
  ['discard_sources', 'delete those sources with their data'],
  ['discard_settings', 'drop the settings of nodes'],
  ['discard_snapshots', 'prune the snapshots of another cluster'],
  ['discard_volumes', 'lose volumes'],
  ['rerun_jobs', 'repeat those Jobs'],
  ['firewall_cut_clients', 'block clients of the API'],
  ['prune', 'remove unlisted nodes'],
  ['prune_nodes', 'remove unlisted nodes'],
  ['cluster_scale_prune', 'remove unlisted nodes'],
  ['lost', 'restore while these servers may still run'],
  ['delete_stale', 'delete nodes'],
  ['other_cluster', 'restore the backup of another cluster'],
  ['replace_context', 'overwrite the kubeconfig of another cluster'],
])

/** Returns the refusal of a variable of the inventory, if it gives consent. An undefined value is not known yet. */
export function standingConsent(name: string, value: unknown): { message: string; hint: string } | undefined {
  const takesNames = ['confirm', 'discard_claims', 'discard_sources', 'lost', 'rerun_jobs'].includes(name)
  const isGiven = bool.safeParse(value).data ?? (takesNames && String(value ?? '') !== '')
  if (!consents.has(name) || !(isGiven || value === undefined)) return undefined
  return {
    message: `'${name}' in the inventory would let every run ${consents.get(name)}`,
    hint: `delete it, and add -e ${name}=${takesNames ? 'NAME' : 'true'} to the command that needs it`,
  }
}

/** Refuses consent in the inventory. A command that cannot use it, such as `backup`, only warns. */
export function consentFindings({ settings, servers, agents, isFinal, run }: Cluster): Finding[] {
  const isNode = (host: string): boolean => !isFinal || servers.has(host) || agents.has(host)
  return settings
    .filter(({ name, isExtra, hosts }) => consents.has(name) && !isExtra && hosts.some(isNode))
    .flatMap((at) => {
      const refusal = standingConsent(at.name, at.value)
      const mayCount = run.configures || run.asks || run.hasOwnPlays || run.options.has(at.name)
      return refusal ? { ...refusal, at, code: 'consent', severity: mayCount ? 'error' : 'warning' } : []
    })
}
