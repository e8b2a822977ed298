import * as fc from 'fast-check'
import type { ExampleCluster } from '../../real/k3s/example.js'
import { sourceSettings } from '../../real/network/lists.js'
import type { OptionalPackage } from '../image.js'

interface Setting {
  vars(cluster: ExampleCluster): Record<string, unknown>
  /** The package that the hosts need, because they cannot reach a mirror. */
  readonly package?: OptionalPackage
}

/** The settings of a new cluster that change what its operations must do. */
export const clusterSettings = {
  sources: { vars: sourceSettings, package: 'nftables' },
  'sources-ufw': {
    vars: (cluster) => ({ ...sourceSettings(cluster), firewall_enable: true, firewall_kind: 'ufw' }),
    package: 'ufw',
  },
  'sized-pool': { vars: ({ topology }) => ({ cluster_pool_sizes: { [topology.pool]: 1 } }) },
  token: { vars: () => ({ token: 'the-token-of-the-inventory' }) },
  'api-vip': {
    vars: (cluster) => ({
      api_vip: cluster.addressOf('server-1').replace(/\d+$/, '5'),
      api_endpoint: undefined,
      api_port: undefined,
    }),
  },
  'data-dir': { vars: () => ({ k3s_server_location: '/srv/k3s-data' }) },
  // Nothing listens there, so a request to a node fails unless NO_PROXY has that node.
  proxy: { vars: () => ({ extra_install_envs: { HTTPS_PROXY: 'http://127.0.0.1:9' } }) },
} satisfies Record<string, Setting> as Record<string, Setting>

/** Returns the settings of TSPLAY_RANDOM_SETTINGS, or else those that the seed draws. */
export async function drawSettings(seed: number, env = process.env): Promise<string[]> {
  const names = fc.subarray(Object.keys(clusterSettings), { minLength: 1, maxLength: 3 })
  const [drawn] = await fc.sample(names, { seed, numRuns: 1 })
  return env.TSPLAY_RANDOM_SETTINGS?.split(',').filter(Boolean) ?? drawn!
}
