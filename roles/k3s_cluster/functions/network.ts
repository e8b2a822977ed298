import { pure } from 'tsplay'
import type { Settings } from 'tsplay/roles/lib/cluster/types.js'
import { disabledNames } from 'tsplay/roles/lib/ownership/k3s/components.js'
import type { Installation } from 'tsplay/roles/lib/ownership/k3s/read.js'
import { listOf } from 'tsplay/roles/lib/ownership/k3s/settings.js'

/** Returns `kube_own_network`. */
export const k3sOwnNetwork = pure((settings: Settings, k3s: Installation) => {
  const names = listOf(k3s.settings['tls-san']).map(String)
  return {
    given: {
      address: listOf(settings['node-ip']).join(',') || null,
      card: (settings['flannel-iface'] ?? null) as string | null,
    },
    // tsplay writes api_endpoint as the first name of the certificate.
    installed: k3s.role && { address: k3s.node_ip, endpoints: k3s.managed ? names.slice(0, 1) : names },
    vpn: Boolean(settings['vpn-auth'] ?? settings['vpn-auth-file']),
  }
})

/** Whether the servers run Traefik behind ServiceLB. */
export const k3sRunsTraefik = pure((disabled: readonly string[], settings: Settings): boolean =>
  disabledNames([...disabled, ...listOf(settings.disable)]).every(
    (name) => !['traefik', 'servicelb'].includes(name),
  ),
)
