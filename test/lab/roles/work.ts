import { vi } from 'vitest'
import { HostConnection } from '../../../runner/transport/session/connection.js'
import { type PlayResult, playWatched, root } from './play.js'

/** The work of a run, in counts. Only `roundTrips` varies a little with the timing of answers. */
interface WorkCounts {
  /** The files of the shipped roles and playbooks that the run loads, without their TypeScript. */
  readonly files: number
  /** The results of tasks on all hosts, including skipped ones. */
  readonly tasks: number
  /** The scripts sent to all hosts. */
  readonly scripts: number
  /** The largest number of times that one host was sent a script while it had none to answer. */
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
  const spy = vi.spyOn(HostConnection.prototype, 'run').mockImplementation(function (
    this: HostConnection,
    ...args
  ) {
    const host = hosts.get(this) ?? { pending: 0, roundTrips: 0 }
    hosts.set(this, host)
    scripts++
    if (host.pending++ === 0) host.roundTrips++
    return run.apply(this, args).finally(() => host.pending--)
  })
  const files = new Set<string>()
  const onRead = (path: string): void => {
    if (path.startsWith(`${root}roles/`) || path.startsWith(`${root}playbooks/`)) files.add(path)
  }
  // Prefetched answers expire, so a slow machine would send more scripts.
  const clock = vi.spyOn(performance, 'now').mockReturnValue(0)
  const result = await playWatched(inventory, playbook, [], { onRead })
  clock.mockRestore()
  spy.mockRestore()
  const tasks = result.events.filter(({ type }) => type === 'host_finished').length
  const roundTrips = Math.max(...[...hosts.values()].map((host) => host.roundTrips))
  return { ...result, work: { files: files.size, tasks, scripts, roundTrips } }
}
