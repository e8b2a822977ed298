import { type Diagnostic, formatDiagnostic, InputError } from '../errors.js'
import { type Addition, type LoadedInventory, readHostKey } from '../inventory/index.js'
import { ModuleFailure } from '../modules/kit/module.js'
import { createHostRun, type HostRun } from './host/host.js'

/** The inventory of a run, which may grow while it goes on. */
export interface LiveInventory {
  readonly current: LoadedInventory
  /** Hosts of later plays must be asked for again. */
  readonly hasChanged: boolean
  /** @throws ModuleFailure with what is wrong with the name, or with the variables of a group that is now there */
  add(addition: Addition): void
  /** Call it when a task is over on all hosts: known hosts join known groups only then, in one step. */
  finishTask(): void
  /** Reads the sources anew and puts in again what was added. @throws ModuleFailure with the mistakes in them */
  refresh(): void
}

export function createLiveInventory(loaded: LoadedInventory, hosts: Map<string, HostRun>): LiveInventory {
  const additions: Addition[] = []
  const waiting: Addition[] = []
  let current = loaded
  let hasChanged = false
  const take = (change: (report: (diagnostic: Diagnostic) => void) => LoadedInventory): void => {
    current = withoutMistakes(change)
    hasChanged = true
    for (const name of current.hosts.keys()) if (!hosts.has(name)) hosts.set(name, createHostRun(name))
  }
  return {
    get current() {
      return current
    },
    get hasChanged() {
      return hasChanged
    },
    add(addition) {
      const one = named(addition)
      additions.push(one)
      if (!onlyJoins(current, one)) take((report) => current.grown([...waiting.splice(0), one], report))
      else if (!one.groups.every((group) => current.groups.get(group)!.hosts.has(one.host))) waiting.push(one)
    },
    finishTask() {
      if (waiting.length > 0) take((report) => current.grown(waiting.splice(0), report))
    },
    refresh: () => take((report) => current.reread(report).grown(additions, report)),
  }
}

/** The host and its groups exist, so the addition cannot fail. */
function onlyJoins(
  { hosts, groups }: LoadedInventory,
  { host, groups: wanted, parents, vars }: Addition,
): boolean {
  if (parents.some((parent) => parent !== 'all')) return false
  return hosts.has(host) && vars.size === 0 && wanted.every((group) => groups.has(group))
}

/** `host:port` names the port too, as in inventory files. */
function named(addition: Addition): Addition {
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

function withoutMistakes<T>(work: (report: (diagnostic: Diagnostic) => void) => T): T {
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
