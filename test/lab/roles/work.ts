import { vi } from 'vitest'
import { HostConnection } from '../../../runner/transport/session/connection.js'
import { type PlayResult, playWatched, root } from './play.js'

/** Counters for the work of a run. They do not depend on the speed of the hosts. */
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

/**
 * Returns a function that holds replies until all scripts have ended, and then releases them in the order of their scripts.
 * An early reply would split the scripts that are sent together into two round trips.
 */
function createLockstep() {
  const held: (() => void)[] = []
  let running = 0
  let timer: NodeJS.Timeout | undefined
  const release = (): void => {
    for (const resolve of held.splice(0)) resolve()
  }
  return async <T>(reply: Promise<T>): Promise<T> => {
    clearTimeout(timer)
    running++
    const released = new Promise<void>((resolve) => held.push(resolve))
    await Promise.allSettled([reply])
    if (--running === 0) timer = setTimeout(release, 50)
    await released
    return reply
  }
}

/** Runs a shipped playbook and counts its work. */
export async function playCounted(
  inventory: string,
  playbook: string,
): Promise<PlayResult & { work: WorkCounts }> {
  const hosts = new Map<HostConnection, { pending: number; roundTrips: number }>()
  const { run } = HostConnection.prototype
  const inLockstep = createLockstep()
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
    return inLockstep(run.apply(this, args)).finally(() => host.pending--)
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
