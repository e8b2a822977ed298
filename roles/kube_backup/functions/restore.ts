import { pure } from 'tsplay'
import type { Hosts, Text } from 'tsplay/roles/lib/cluster/types.js'
import type { Phase, Request } from 'tsplay/roles/lib/state/request.js'

/**
 * Returns the changes of a restore.
 * @param time that of the data, if it is known
 * @param risk what else the data brings back
 */
export const kubeRestoreRequest = pure(
  (servers: Hosts, agents: Hosts, time: Text, empty: Hosts = [], risk: Text = null): Request => {
    const warning = `all changes to the cluster since ${time ?? 'the other servers were lost'} are lost`
    const phase = (action: 'stop' | 'restore' | 'start', hosts: Hosts): Phase => ({
      name: `restore-${action}`,
      changes: hosts.map((host) => ({
        host,
        action,
        warning: action === 'restore' && risk !== null && !empty.includes(host) ? risk : warning,
        exempt: 'the cluster is down',
        ...(empty.includes(host) && { note: 'a new installation' }),
      })),
    })
    return {
      phases: [
        phase('stop', [...agents, ...servers.filter((host) => !empty.includes(host))]),
        phase('restore', servers),
        phase('start', agents),
      ],
    }
  },
)
