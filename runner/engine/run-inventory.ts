import { isDeepStrictEqual } from 'node:util'
import { type Diagnostic, formatDiagnostic, InputError } from '../errors.js'
import { type Addition, type LoadedInventory, readHostKey } from '../inventory/index.js'
import { ModuleFailure } from '../modules/kit/module.js'
import { skippedGroup } from '../run-names.js'
import { createHostRun, type HostRun } from './host/host.js'

/** The inventory of a run. Tasks can add hosts and groups to it. */
export interface LiveInventory {
  readonly current: LoadedInventory
  /** Whether the inventory has changed, in which case later plays must select their hosts again. */
  readonly hasChanged: boolean
  /** Returns the name of the host if the inventory changes. @throws ModuleFailure for an invalid name or invalid `group_vars` */
  add(addition: Addition): string | undefined
  /** Takes back all additions of these hosts. */
  forget(names: readonly string[]): void
  /** Call after a task has finished on all hosts. Applies the pending group memberships of existing hosts in one step. */
  finishTask(): void
  /** Reloads the inventory sources and reapplies the additions. @throws ModuleFailure if the sources have errors */
  refresh(): void
}

/** Returns the hosts that a task has put into the group `tsplay_skipped`. Later plays leave them out, as `--limit` would. */
export const skippedHosts = ({ current }: LiveInventory): ReadonlySet<string> =>
  current.groups.get(skippedGroup)?.hosts ?? new Set()

export function createLiveInventory(loaded: LoadedInventory, hosts: Map<string, HostRun>): LiveInventory {
  let additions: Addition[] = []
  const waiting: Addition[] = []
  let base = loaded
  let current = loaded
  let hasChanged = false
  const applyChange = (change: (report: (diagnostic: Diagnostic) => void) => LoadedInventory): void => {
    current = throwOnErrors(change)
    hasChanged = true
    for (const name of current.hosts.keys()) hosts.getOrInsertComputed(name, createHostRun)
  }
  return {
    get current() {
      return current
    },
    get hasChanged() {
      return hasChanged
    },
    add(addition) {
      const one = withParsedPort(addition)
      additions.push(one)
      const isMembershipOnly = onlyAddsToGroups(current, one)
      if (isMembershipOnly && one.groups.every((group) => current.groups.get(group)!.hosts.has(one.host)))
        return undefined
      if (isMembershipOnly) waiting.push(one)
      else applyChange((report) => current.grown([...waiting.splice(0), one], report))
      return one.host
    },
    finishTask() {
      if (waiting.length > 0) applyChange((report) => current.grown(waiting.splice(0), report))
    },
    forget(names) {
      additions = additions.filter(({ host }) => !names.includes(host))
      waiting.length = 0
      applyChange((report) => base.grown(additions, report))
    },
    refresh: () =>
      applyChange((report) => {
        base = current.reread(report)
        return base.grown(additions, report)
      }),
  }
}

/** Whether the host, its groups and its variables already exist. Such an addition cannot fail. */
function onlyAddsToGroups(
  { hosts, groups }: LoadedInventory,
  { host, groups: wanted, parents, vars }: Addition,
): boolean {
  const known = hosts.get(host)?.vars
  if (!known || parents.some((parent) => parent !== 'all')) return false
  const isSet = ([name, value]: [string, unknown]) =>
    isDeepStrictEqual(known.get(name)?.value.constant?.value, value)
  return [...vars].every(isSet) && wanted.every((group) => groups.has(group))
}

/** Splits `host:port` into a host name and `ansible_port`, as in inventory files. */
function withParsedPort(addition: Addition): Addition {
  try {
    const { names, port } = readHostKey(addition.host)
    if (names.length !== 1) throw new ModuleFailure(`'${addition.host}' is a range of hosts, not one host`)
    const vars = port === undefined ? addition.vars : new Map([['ansible_port', port], ...addition.vars])
    return { ...addition, host: names[0]!, vars }
  } catch (error) {
    if (error instanceof ModuleFailure) throw error
    throw new ModuleFailure(`'${addition.host}' is not a valid host name: ${(error as Error).message}`)
  }
}

function throwOnErrors<T>(work: (report: (diagnostic: Diagnostic) => void) => T): T {
  const found: Diagnostic[] = []
  try {
    const result = work((diagnostic) => found.push(diagnostic))
    const errors = found.filter(({ severity }) => severity !== 'warning')
    if (errors.length === 0) return result
    throw new ModuleFailure(errors.map(formatDiagnostic).join('\n'))
  } catch (error) {
    if (error instanceof InputError) throw new ModuleFailure(error.message)
    throw error
  }
}
