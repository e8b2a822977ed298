import { type Compiled, type Known, knownAs, type Scope } from './compiled.js'
import { isLazy } from './data.js'
import { hostVarsName } from './javascript/names.js'

// The variable cache. Each value is stored with the inputs that it was computed from. There is no invalidation: before each
// use, the inputs are read again, and the value is recomputed if any of them changed.

/** A read of one of the current host's variables, with the value at that time. */
interface VariableRead {
  readonly name: string
  readonly recordedValue: unknown
}

/** A read of a variable through `hostvars`. */
export interface HostRead extends VariableRead {
  readonly host: string
  /** True if the read only tested whether the variable is defined. */
  readonly isPresence?: true
}

/** Consecutive reads through `hostvars` are one dependency. */
type Dependency = VariableRead | HostRead[]

/** Records the reads of one computation. */
interface ReadTracker {
  /** The scope whose reads are recorded. Other scopes track their reads separately. */
  readonly scope: Scope
  readonly dependencies: Dependency[]
  /** Whether the dependencies are complete. False after a volatile read. */
  isComplete: boolean
}

interface CacheEntry {
  readonly known: Known
  readonly dependencies: readonly Dependency[]
}

/** Cached values, keyed by their source, such as a variable definition. */
export type CacheStore = WeakMap<object, CacheEntry>

/** One host's view of the cache. */
export interface Cache {
  readonly own: CacheStore
  /** The most recent entries from any host. Most values are the same on many hosts, so they are computed only once. */
  readonly latest?: CacheStore
  /** A shortcut for `readsAreCurrent`. Returns undefined if it cannot decide. */
  confirm?(reads: readonly HostRead[]): boolean | undefined
}

/** The value recorded for an undefined name. */
const undefinedMarker = Symbol('nothing')

let activeTracker: ReadTracker | undefined
let volatileCalls = 0

/** Returns the cached result of `compute` if all its inputs are unchanged in this scope, and recomputes it otherwise. */
export function getOrCompute(cache: Cache, key: object, scope: Scope, compute: () => unknown): Known {
  const outer = activeTracker
  try {
    activeTracker = undefined
    const own = cache.own.get(key)
    if (own && isValid(own, scope, cache)) return own.known
    const latest = cache.latest?.get(key)
    const entry =
      latest && latest !== own && isValid(latest, scope, cache) ? latest : newEntry(scope, compute)
    if (entry.dependencies) {
      cache.own.set(key, entry)
      cache.latest?.set(key, entry)
    } else cache.own.delete(key)
    return entry.known
  } catch (error) {
    // Evict the entry, or each variable in a chain would hit the error twice: once to validate and once to recompute.
    cache.own.delete(key)
    cache.latest?.delete(key)
    throw error
  } finally {
    activeTracker = outer
  }
}

function newEntry(
  scope: Scope,
  compute: () => unknown,
): CacheEntry | { readonly known: Known; dependencies?: never } {
  const tracker: ReadTracker = { scope, dependencies: [], isComplete: true }
  activeTracker = tracker
  const value = compute()
  const known = knownAs(value)
  // A lazy view has not read its dependencies yet.
  return tracker.isComplete && !isLazy(value) ? { known, dependencies: tracker.dependencies } : { known }
}

/** Caches a template or condition that uses `hostvars`, as it may read every host. Not cached inside a cached computation. */
export function cacheIfReadsHostvars<C extends Compiled | undefined>(compiled: C, text: string): C {
  if (!compiled || compiled.constant || !text.includes(hostVarsName)) return compiled
  const { evaluate } = compiled
  const cached: Compiled['evaluate'] = (scope) => {
    const known = activeTracker ? undefined : scope.remember?.(compiled, () => evaluate(scope))
    return known ? (known.exact ?? known.value) : evaluate(scope)
  }
  return Object.assign(compiled, { evaluate: cached })
}

/** Records a variable lookup as a dependency of the current computation. */
export function trackRead(scope: Scope, name: string, known: Known | undefined): void {
  if (activeTracker?.scope !== scope) return
  const { dependencies } = activeTracker
  if (!dependencies.some((each) => !Array.isArray(each) && each.name === name))
    dependencies.push({ name, recordedValue: valueIn(known) })
}

/** Records a `hostvars` read as a dependency of the current computation. */
export function trackHostRead(read: HostRead): void {
  const last = activeTracker?.dependencies.at(-1)
  if (Array.isArray(last)) last.push(read)
  else activeTracker?.dependencies.push([read])
}

/** Marks the current computation as uncacheable because it read the time, a file, the list of variable names or similar. */
export function markVolatile(): void {
  volatileCalls++
  if (activeTracker) activeTracker.isComplete = false
}

/** Whether `work`, or any variable that it reads, calls `markVolatile`. */
export function isVolatile(work: () => void): boolean {
  const before = volatileCalls
  work()
  return volatileCalls !== before
}

/** Checks the dependencies in their original order, so that it reads nothing that the computation would not read. */
function isValid({ dependencies }: CacheEntry, scope: Scope, cache: Cache): boolean {
  try {
    return dependencies.every((each) =>
      Array.isArray(each)
        ? (cache.confirm?.(each) ?? readsAreCurrent(each, scope.lookup(hostVarsName)?.value))
        : isSame(valueIn(scope.lookup(each.name)), each.recordedValue),
    )
  } catch {
    return false
  }
}

/** Repeats the reads and returns whether all values are unchanged. @throws if evaluating a variable throws */
export function readsAreCurrent(reads: readonly HostRead[], hostvars: unknown): boolean {
  const hosts = hostvars as Readonly<Record<string, Readonly<Record<string, unknown>>>>
  return reads.every(({ host, name, recordedValue, isPresence }) =>
    isSame(isPresence ? name in hosts[host]! : hosts[host]?.[name], recordedValue),
  )
}

function valueIn(known: Known | undefined): unknown {
  return known ? (known.exact ?? known.value) : undefinedMarker
}

/** Compares by identity, or element by element for lists. */
function isSame(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true
  if (!Array.isArray(a) || !Array.isArray(b) || a.length !== b.length) return false
  return a.every((item, index) => Object.is(item, b[index]))
}
