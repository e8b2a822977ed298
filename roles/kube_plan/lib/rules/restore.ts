import { changesOf, type Request } from 'tsplay/roles/kube_state/lib/request.js'
import type { State } from 'tsplay/roles/kube_state/lib/state.js'

/** Refuses to start those of the hosts that an unfinished restore has stopped, and that still have the old data. */
export function oldDataProblems({ hosts }: State, starting: readonly string[]): string[] {
  const restored = Object.keys(hosts).filter((host) => hosts[host]!.restoring)
  const old = starting.filter((host) => {
    const { role, running, restoring } = hosts[host] ?? {}
    return role === 'server' && !running && !restoring
  })
  if (restored.length === 0 || old.length === 0) return []
  return [
    `a restore is unfinished on ${restored.join(', ')}, and the old data of ${old.join(', ')} could form a second cluster: ` +
      'run the same restore.yaml command again. If you have repaired the cluster in another way, delete /etc/rancher/k3s/.tsplay-restore',
  ]
}

export function restoreProblems(state: State, request: Request): string[] {
  const changes = changesOf(request)
  if (changes.some(({ action }) => action === 'restore')) return []
  const starting = changes.filter(({ action }) => ['start', 'restart', 'reboot'].includes(action))
  return oldDataProblems(state, [...new Set(starting.map(({ host }) => host))])
}
