import { vi } from 'vitest'
import { HostConnection } from '../../../runner/transport/session/connection.js'
import { type PlayResult, playWatched, root } from './play.js'

/** Counters for the work of a run. All are deterministic except `roundTrips`, which varies slightly with response timing. */
interface WorkCounts {
  /** The number of role and playbook files that the run loads, excluding TypeScript files. */
  readonly files: number
  /** The number of task results on all hosts, including skipped tasks. */
  readonly tasks: number
  /** The number of scripts sent to all hosts. */
  readonly scripts: number
  /** The number of scripts that start kubectl. */
  readonly kubectl: number
  /** The highest number of round trips to one host. A round trip starts when a script is sent while none is pending. */
  readonly roundTrips: number
}

/** Runs a shipped playbook and counts its work. */
export async function playCounted(
  inventory: string,
  playbook: string,
): Promise<PlayResult & { work: WorkCounts }> {
  const hosts = new Map<HostConnection, { pending: number; roundTrips: number }>()
  const { run } = HostConnection.prototype
  let scripts = 0
  let kubectl = 0
  const spy = vi.spyOn(HostConnection.prototype, 'run').mockImplementation(function (
    this: HostConnection,
    ...args
  ) {
    const host = hosts.get(this) ?? { pending: 0, roundTrips: 0 }
    hosts.set(this, host)
    scripts++
    if (Object.values(args[0].vars ?? {}).some((value) => String(value).includes("'kubectl'"))) kubectl++
    if (host.pending++ === 0) host.roundTrips++
    return run.apply(this, args).finally(() => host.pending--)
  })
  const files = new Set<string>()
  const onRead = (path: string): void => {
    if (path.startsWith(`${root}roles/`) || path.startsWith(`${root}playbooks/`)) files.add(path)
  }
  // Freeze the clock: prefetched results expire, so a slow machine would otherwise send more scripts.
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0)
  const result = await playWatched(inventory, playbook, [], { onRead })
  clock.mockRestore()
  spy.mockRestore()
  const tasks = result.events.filter(({ type }) => type === 'host_finished').length
  const roundTrips = Math.max(...[...hosts.values()].map((host) => host.roundTrips))
  return { ...result, work: { files: files.size, tasks, scripts, kubectl, roundTrips } }
}
