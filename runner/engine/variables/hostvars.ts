import { EvaluationError } from '../../expression/compiled.js'
import { hostVarsName } from '../../expression/javascript/names.js'
import { hostOnlyPrefix, lazyView } from '../../expression/jinja/hostvars.js'
import { markVolatile, trackHostRead } from '../../expression/variable-cache.js'
import { allNames, type HostScope } from '../../vars/scope.js'
import type { Run } from '../context.js'
import { createHostRun, type HostRun } from '../host/host.js'

/** Returns a host's scope as `hostvars` exposes it to Jinja or to JavaScript. */
export type ScopeOfHost = (host: HostRun, run: Run, isForJinja: boolean) => HostScope

/** Creates the `hostvars` object. Each host's variables are looked up lazily. */
export function hostVariables(run: Run, reader: HostRun, scopeOf: ScopeOfHost): object {
  const newView = (host: HostRun): object =>
    viewOf(run.shard?.hostVarsView(run, reader, host) ?? run, host, scopeOf)
  const views = new Map<string, object>()
  return lazyView({
    names() {
      markVolatile()
      return [...run.hosts.keys()]
    },
    has(name) {
      // Hosts can be added but never removed, so only a negative answer can change.
      if (!run.hosts.has(name)) markVolatile()
      return run.hosts.has(name) || name === 'localhost'
    },
    get: (name) => {
      const other = run.hosts.get(name)
      if (!other) {
        markVolatile()
        // `localhost` has variables even before a play runs on it.
        const implicit = name === 'localhost' ? createHostRun(name) : undefined
        return implicit && newView(implicit)
      }
      return views.getOrInsertComputed(name, () => newView(other))
    },
  })
}

/** A depth limit detects cycles, because each read through `hostvars` uses a separate scope that cannot see them. */
const maxDepth = 40
let depth = 0

function viewOf(run: Run, host: HostRun, scopeOf: ScopeOfHost): object {
  const { trial, shard } = run
  const languageScopes: { readonly scope: HostScope; names?: ReadonlySet<string> }[] = []
  const languageScopeFor = (key: string) => {
    const isForJinja = key.startsWith(hostOnlyPrefix)
    languageScopes[Number(isForJinja)] ??= { scope: scopeOf(host, run, isForJinja) }
    return languageScopes[Number(isForJinja)]!
  }
  const nameIn = (key: string): string =>
    key.startsWith(hostOnlyPrefix) ? key.slice(hostOnlyPrefix.length) : key
  const namesFor = (key: string): ReadonlySet<string> => {
    const languageScope = languageScopeFor(key)
    languageScope.names ??= new Set(languageScope.scope.names())
    return languageScope.names
  }
  const listed = (key: string): string[] => {
    markVolatile()
    shard?.checkRead?.(allNames)
    return [...namesFor(key)].filter((name) => name !== hostVarsName)
  }
  const read = (name: string, { scope }: { readonly scope: HostScope }): unknown => {
    try {
      if (++depth > maxDepth)
        throw new EvaluationError(`circular variable reference: ${name} → hostvars → ${name}`)
      return scope.lookup(name)?.value
    } finally {
      depth--
    }
  }
  return lazyView({
    names() {
      const names = listed('')
      trial?.onHostVarRead(host.name, Reflect.ownKeys, names)
      return names
    },
    has(key) {
      if (key === hostOnlyPrefix) return true
      shard?.checkRead?.(nameIn(key))
      // `'facts' in hostvars[host]` must report whether facts were gathered, because reading missing facts throws.
      const exists = nameIn(key) === 'facts' ? host.facts !== undefined : namesFor(key).has(nameIn(key))
      if (key === 'facts')
        trackHostRead({ host: host.name, name: key, recordedValue: exists, isPresence: true })
      else markVolatile()
      trial?.onHostVarRead(host.name, (variables) => key in variables, exists)
      return exists
    },
    get(key) {
      const value = key === hostOnlyPrefix ? listed(key) : read(nameIn(key), languageScopeFor(key))
      trackHostRead({ host: host.name, name: key, recordedValue: value })
      trial?.onHostVarRead(host.name, (variables) => Reflect.get(variables, key), value)
      return value
    },
  })
}
