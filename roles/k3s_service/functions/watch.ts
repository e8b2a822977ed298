import { pure } from 'tsplay'
import type { Hosts } from 'tsplay/roles/lib/cluster/types.js'

const managerArguments = /^kube-(cloud-)?controller(-manager)?-arg$/

/**
 * Returns the seconds for which a restarted node must keep running once it is Ready. A wrong argument of a controller ends k3s
 * only when that controller starts. Among several servers, it starts only on the leader, so a wait would show nothing.
 * @param electsLeader whether the controllers first wait for the lease of the former process
 */
export const k3sWatchSeconds = pure(
  (host: string, servers: Hosts, settings: object, electsLeader: boolean): number => {
    const isOnlyServer = servers.length === 1 && servers[0] === host
    if (!isOnlyServer || !Object.keys(settings).some((key) => managerArguments.test(key))) return 0
    return electsLeader ? 30 : 10
  },
)
