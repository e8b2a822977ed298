import { commandText, optionText, type Reason, refusal, withCode } from 'tsplay/kit'
import { changesOf, type Request } from '../../state/request.js'
import type { State } from '../../state/state.js'

/** Refuses to start those of the hosts that an unfinished restore has stopped, and that still have the old data. */
export function oldDataProblems({ hosts }: State, starting: readonly string[]): Reason[] {
  const restored = Object.keys(hosts).filter((host) => hosts[host]!.restoring)
  const old = starting.filter((host) => {
    const { role, running, restoring } = hosts[host] ?? {}
    return role === 'server' && !running && !restoring
  })
  if (restored.length === 0 || old.length === 0) return []
  return [
    withCode(
      'restore',
      refusal(
        `a restore is unfinished on ${restored.join(', ')}, and the old data of ${old.join(', ')} could form a second cluster`,
        `Repeat the same ${commandText('restore')} command`,
        'If you have repaired the cluster in another way, delete /etc/rancher/k3s/.tsplay-restore',
      ),
    ),
  ]
}

export function restoreProblems(state: State, request: Request): Reason[] {
  const changes = changesOf(request)
  if (changes.some(({ action }) => action === 'restore')) return []
  const starting = changes.filter(({ action }) => ['start', 'restart', 'reboot'].includes(action))
  return oldDataProblems(state, [...new Set(starting.map(({ host }) => host))])
}

/** Refuses a restore while a server that is not declared lost may still run with the old data. */
export function survivorProblems(survivors: readonly string[], reached: readonly string[]): Reason[] {
  const silent = survivors.filter((host) => !reached.includes(host))
  if (silent.length === 0) return []
  return [
    withCode(
      'silent-server',
      refusal(
        `no response from ${silent.join(', ')}. If k3s still runs there, there would be two clusters`,
        `Repair the host, or make sure that it is off and add ${optionText('lost', silent.join(','))}`,
      ),
    ),
  ]
}

/**
 * Refuses to restore over data, unless `confirm` is the name of the cluster. It makes no difference whether the cluster runs.
 * @param holders the servers that have data
 * @param time that of the restored data
 */
export function overwriteProblems(
  holders: readonly string[],
  cluster: string,
  confirm: unknown,
  time: string | null,
): Reason[] {
  if (holders.length === 0 || confirm === cluster) return []
  return [
    withCode(
      'not-confirmed',
      refusal(
        `a restore replaces the data on ${holders.join(', ')}. It stops the cluster for some minutes, and all changes since ${time ?? 'the other servers were lost'} are lost`,
        `To restore it anyway, add ${optionText('confirm', cluster)}`,
      ),
    ),
  ]
}
