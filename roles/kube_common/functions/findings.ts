import type { Check } from 'tsplay'
import { backupFindings } from 'tsplay/roles/lib/inventory/backups.js'
import { chartFindings } from 'tsplay/roles/lib/inventory/charts.js'
import { clientUrlFindings } from 'tsplay/roles/lib/inventory/client-url.js'
import { clusterOf } from 'tsplay/roles/lib/inventory/cluster.js'
import { componentFindings } from 'tsplay/roles/lib/inventory/components.js'
import { consentFindings } from 'tsplay/roles/lib/inventory/consent.js'
import { dnsFindings } from 'tsplay/roles/lib/inventory/dns.js'
import { groupFindings } from 'tsplay/roles/lib/inventory/groups.js'
import { ingressFindings } from 'tsplay/roles/lib/inventory/ingress.js'
import { installerFindings } from 'tsplay/roles/lib/inventory/installers.js'
import { nameFindings, sharedFindings } from 'tsplay/roles/lib/inventory/names.js'
import { isForOthers, placeFinding } from 'tsplay/roles/lib/inventory/places.js'
import { poolFindings } from 'tsplay/roles/lib/inventory/pools.js'
import { valueFindings } from 'tsplay/roles/lib/inventory/values.js'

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
