import { type Compiled, type Known, knownAs, type Scope } from './compiled.js'
import { isLazy } from './data.js'
import { hostVarsName } from './javascript/names.js'

// The one cache of variables. A value is stored with the values that it was computed from. Nothing invalidates it: before each use,
// those values are read again, and the value is computed again if one differs.

/** A variable of the host itself, and the value that it had. */
interface OwnRead {
  readonly name: string
  readonly was: unknown
}

/** The same through `hostvars`. */
export interface HostRead extends OwnRead {
  readonly host: string
  /** Only whether it is defined was asked. */
  readonly isPresence?: true
}

/** Consecutive reads through `hostvars` are one dependency. */
type Dependency = OwnRead | HostRead[]

/** The reads of one computation. */
interface Watch {
  /** Other scopes watch the reads for their own values. */
  readonly scope: Scope
  readonly dependencies: Dependency[]
  /** Whether the dependencies are complete. */
  isWhole: boolean
}

interface Remembered {
  readonly known: Known
  readonly dependencies: readonly Dependency[]
}

/** Values by their source, such as a variable. */
export type Memory = WeakMap<object, Remembered>

/** The cache as one host uses it. */
export interface Cache {
  readonly own: Memory
  /** The last values of any host: most of what roles compute is the same on many hosts, and is then computed once. */
  readonly latest?: Memory
  /** Replaces `readsAreCurrent`, where it has an answer. */
  confirm?(reads: readonly HostRead[]): boolean | undefined
}

/** The value of a name that nothing defines. */
const nothing = Symbol('nothing')

let watch: Watch | undefined
let volatileCalls = 0

/** The result of `compute`, from an earlier scope if all that it was computed from is the same in this one. */
export function remembered(cache: Cache, key: object, scope: Scope, compute: () => unknown): Known {
  const outer = watch
  try {
    watch = undefined
    const entry = validEntry(cache, key, scope) ?? newEntry(scope, compute)
    if (entry.dependencies) {
      cache.own.set(key, entry)
      cache.latest?.set(key, entry)
    } else cache.own.delete(key)
    return entry.known
  } catch (error) {
    // Otherwise each variable of a chain would meet the error twice, once to compare and once to compute.
    cache.own.delete(key)
    cache.latest?.delete(key)
    throw error
  } finally {
    watch = outer
  }
}

function validEntry(cache: Cache, key: object, scope: Scope): Remembered | undefined {
  const own = cache.own.get(key)
  if (own && isValid(own, scope, cache)) return own
  const latest = cache.latest?.get(key)
  return latest && latest !== own && isValid(latest, scope, cache) ? latest : undefined
}

function newEntry(
  scope: Scope,
  compute: () => unknown,
): Remembered | { readonly known: Known; dependencies?: never } {
  const own: Watch = { scope, dependencies: [], isWhole: true }
  watch = own
  const value = compute()
  const known = knownAs(value)
  // A lazy view has not read its dependencies yet.
  return own.isWhole && !isLazy(value) ? { known, dependencies: own.dependencies } : { known }
}

/** A template or condition that names `hostvars` may read all hosts. It is cached like a variable, unless it is part of one. */
export function cachedIfOfHosts<C extends Compiled | undefined>(compiled: C, text: string): C {
  if (!compiled || compiled.constant || !text.includes(hostVarsName)) return compiled
  const { evaluate } = compiled
  const cached: Compiled['evaluate'] = (scope) => {
    const known = watch ? undefined : scope.remember?.(compiled, () => evaluate(scope))
    return known ? (known.exact ?? known.value) : evaluate(scope)
  }
  return Object.assign(compiled, { evaluate: cached })
}

/** A scope was asked for a name. */
export function looked(scope: Scope, name: string, known: Known | undefined): void {
  if (watch?.scope !== scope) return
  const { dependencies } = watch
  if (!dependencies.some((each) => !Array.isArray(each) && each.name === name))
    dependencies.push({ name, was: valueIn(known) })
}

/** The value that is being computed has read a variable through `hostvars`. */
export function lookedElsewhere(read: HostRead): void {
  const last = watch?.dependencies.at(-1)
  if (Array.isArray(last)) last.push(read)
  else watch?.dependencies.push([read])
}

/** The computation has read something that may differ each time: the time, a file, the list of names. */
export function markVolatile(): void {
  volatileCalls++
  if (watch) watch.isWhole = false
}

/** Whether `work`, or any variable that it reads, calls `markVolatile`. */
export function isVolatile(work: () => void): boolean {
  const before = volatileCalls
  work()
  return volatileCalls !== before
}

/** Reads in the original order, so that it reads nothing that the computation would not read. */
function isValid({ dependencies }: Remembered, scope: Scope, cache: Cache): boolean {
  try {
    return dependencies.every((each) =>
      Array.isArray(each)
        ? (cache.confirm?.(each) ?? readsAreCurrent(each, scope.lookup(hostVarsName)?.value))
        : isSame(valueIn(scope.lookup(each.name)), each.was),
    )
  } catch {
    return false
  }
}

/** Repeats the reads. @throws what a variable throws */
export function readsAreCurrent(reads: readonly HostRead[], hostvars: unknown): boolean {
  const hosts = hostvars as Readonly<Record<string, Readonly<Record<string, unknown>>>>
  return reads.every(({ host, name, was, isPresence }) =>
    isSame(isPresence ? name in hosts[host]! : hosts[host]?.[name], was),
  )
}

function valueIn(known: Known | undefined): unknown {
  return known ? (known.exact ?? known.value) : nothing
}

/** The same value, or lists of the same values. */
function isSame(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true
  if (!Array.isArray(a) || !Array.isArray(b) || a.length !== b.length) return false
  return a.every((item, index) => Object.is(item, b[index]))
}
