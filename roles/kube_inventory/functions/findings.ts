import type { Check } from 'tsplay'
import { backupFindings } from '../lib/backups.js'
import { chartFindings } from '../lib/charts.js'
import { clientUrlFindings } from '../lib/client-url.js'
import { clusterOf } from '../lib/cluster.js'
import { componentFindings } from '../lib/components.js'
import { consentFindings } from '../lib/consent.js'
import { dnsFindings } from '../lib/dns.js'
import { groupFindings } from '../lib/groups.js'
import { ingressFindings } from '../lib/ingress.js'
import { installerFindings } from '../lib/installers.js'
import { nameFindings, sharedFindings } from '../lib/names.js'
import { isForOthers, placeFinding } from '../lib/places.js'
import { poolFindings } from '../lib/pools.js'
import { valueFindings } from '../lib/values.js'

export const kubeInventoryFindings: Check = (input) => {
  const cluster = clusterOf(input)
  const documented = input.settings.flatMap((setting) => {
    const variable = cluster.variableOf(setting)
    if (!variable || isForOthers(setting, variable, cluster)) return []
    const misplaced = placeFinding(setting, variable, cluster)
    // The user's own templates may give it an effect.
    return misplaced && !cluster.run.userReads(setting.name)
      ? [misplaced]
      : [...valueFindings(setting, variable, cluster), ...chartFindings(setting, variable, cluster)]
  })
  return [
    ...groupFindings(cluster),
    ...documented,
    ...nameFindings(cluster),
    ...installerFindings(cluster),
    ...poolFindings(cluster),
    ...dnsFindings(cluster),
    ...componentFindings(cluster),
    ...ingressFindings(cluster),
    ...backupFindings(cluster),
    ...clientUrlFindings(cluster),
  ]
}

/** The role kube_cluster lists this check, so it also protects the user's own playbooks. */
export const kubeSafetyFindings: Check = (input) => {
  const cluster = clusterOf(input)
  return [...sharedFindings(cluster), ...consentFindings(cluster)]
}
