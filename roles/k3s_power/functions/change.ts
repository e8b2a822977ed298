import { pure } from 'tsplay'
import type { Installed } from 'tsplay/roles/lib/cluster/types.js'
import type { Change } from 'tsplay/roles/lib/state/request.js'

/** Returns the change of a host in stop.yaml or start.yaml. */
export const k3sPowerChange = pure(
  (host: string, { service }: Installed, { power, kill }: { power: string; kill: boolean }): Change => {
    if (power === 'started')
      return { host, action: service === 'active' ? 'none' : 'start', exempt: 'the cluster starts' }
    const runs = service === 'active' || service === 'activating'
    return {
      host,
      action: runs || kill ? 'stop' : 'none',
      note: kill ? 'with its pods' : null,
      exempt: 'the cluster stops',
    }
  },
)
