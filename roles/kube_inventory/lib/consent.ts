import type { Finding } from 'tsplay'
import { consents, consentWarning, isListConsent } from 'tsplay/roles/kube_cluster/lib/consent.js'
import type { Cluster } from './cluster.js'

/** Warns of consent that a node gets from the inventory. */
export const consentFindings = ({ settings, settingOf, servers, agents }: Cluster): Finding[] =>
  settings
    .filter(({ name, isExtra }) => consents.has(name) && !isExtra)
    .flatMap((at) => {
      const { name, value, hosts } = at
      const applies = hosts.some(
        (host) => (servers.has(host) || agents.has(host)) && settingOf(host, name) === at,
      )
      const message = applies && consentWarning(name, value)
      const hint = `delete it, and add ${name === 'prune_nodes' ? '--prune' : `-e ${name}=${isListConsent(name) ? 'NAME' : 'true'}`} to the command that needs it`
      return message ? { at, code: 'consent', severity: 'warning', message, hint } : []
    })
