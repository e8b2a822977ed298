import { lookedElsewhere, markVolatile } from '../../expression/variable-cache.js'
import { allNames, type HostScope } from '../../vars/scope.js'
import type { Run } from '../context.js'
import { createHostRun, type HostRun } from '../host/host.js'

/** `hostvars[name]`: each host's variables, looked up when they are asked for. */
export function hostVariables(
  run: Run,
  reader: HostRun,
  scopeOf: (host: HostRun, run: Run) => HostScope,
): object {
  const newView = (host: HostRun): object => {
    const guarded = run.shard?.lookingAt(run, reader, host) ?? run
    return viewOf(guarded, host, scopeOf(host, guarded))
  }
  const views = new Map<string, object>()
  return lazyObject({
    names: () => [...run.hosts.keys()],
    has(name) {
      // Hosts are added to a run, but never removed.
      if (!run.hosts.has(name)) markVolatile()
      return run.hosts.has(name) || name === 'localhost'
    },
    get: (name) => {
      const other = run.hosts.get(name)
      if (!other) {
        markVolatile()
        // The controller has variables before any play runs on it.
        const implicit = name === 'localhost' ? createHostRun(name) : undefined
        return implicit && newView(implicit)
      }
      const view = views.get(name) ?? newView(other)
      views.set(name, view)
      return view
    },
  })
}

function viewOf({ trial, shard }: Run, host: HostRun, scope: HostScope): object {
  let known: ReadonlySet<string> | undefined
  const all = (): ReadonlySet<string> => {
    known ??= new Set(scope.names())
    return known
  }
  return lazyObject({
    names() {
      shard?.checkRead?.(allNames)
      const names = [...all()]
      trial?.onLook(host.name, Reflect.ownKeys, names)
      return names
    },
    has(name) {
      shard?.checkRead?.(name)
      // So that `'facts' in hostvars[host]` tells whether they were gathered: reading them fails where they were not.
      const isThere = name === 'facts' ? host.facts !== undefined : all().has(name)
      if (name === 'facts') lookedElsewhere({ host: host.name, name, was: isThere, isPresence: true })
      else markVolatile()
      trial?.onLook(host.name, (variables) => name in variables, isThere)
      return isThere
    },
    get(name) {
      const value = scope.lookup(name)?.value
      lookedElsewhere({ host: host.name, name, was: value })
      trial?.onLook(host.name, (variables) => Reflect.get(variables, name), value)
      return value
    },
  })
}

interface Properties {
  /** All of them: where they are many, as a host's variables are, dear. */
  names(): string[]
  has(name: string): boolean
  /** Undefined where there is none of that name. */
  get(name: string): unknown
}

/** A read-only object whose properties are computed when they are read. */
function lazyObject({ names, has, get }: Properties): object {
  const isThere = (name: string | symbol): name is string => typeof name === 'string' && has(name)
  return new Proxy(Object.create(null) as object, {
    get: (_, name) => (typeof name === 'string' ? get(name) : undefined),
    has: (_, name) => isThere(name),
    ownKeys: () => {
      markVolatile()
      return names()
    },
    getOwnPropertyDescriptor: (_, name) =>
      isThere(name) ? { value: get(name), enumerable: true, configurable: true } : undefined,
  })
}
