import { type Known, knownAs, type Scope } from './compiled.js'
import { isLazy } from './data.js'
import { hostVarsName } from './javascript/names.js'

// The one cache of variables. A value is stored with the values that it was computed from. Nothing invalidates it: before each use,
// those values are read again, and the value is computed again if one differs.

/** A variable that a value was computed from, the host's own or another's, as it was. */
interface Dependency {
  readonly name: string
  readonly host: string | undefined
  readonly was: unknown
  /** Only whether it is defined was asked. */
  readonly isPresence?: true
}

/** What is looked at while one value is computed. */
interface Watch {
  /** The scope that it is computed in: what other scopes look at for their own values is theirs to watch. */
  readonly scope: Scope
  readonly dependencies: Dependency[]
  /** Whether the dependencies are complete. */
  isWhole: boolean
}

interface Remembered {
  readonly known: Known
  readonly dependencies: readonly Dependency[]
}

/** Values by what they were computed by, such as a variable. One for each host. */
export interface Memory {
  get(key: object): Remembered | undefined
  set(key: object, value: Remembered): unknown
  delete(key: object): unknown
}

/** The memory of one host among others: most of what roles compute is the same on many, and is then computed once. */
export class HostMemory implements Memory {
  /** What was computed last in the run, on whichever host. */
  latest: Memory | undefined
  private readonly own: Memory = new WeakMap()

  get(key: object): Remembered | undefined {
    return this.own.get(key) ?? this.latest?.get(key)
  }

  set(key: object, value: Remembered): void {
    this.own.set(key, value)
    this.latest?.set(key, value)
  }

  delete(key: object): void {
    this.own.delete(key)
  }
}

/** What a name is that nothing defines. */
const nothing = Symbol('nothing')

let watch: Watch | undefined

/**
 * The value that `compute` gives, remembered from an earlier scope if everything that it was computed from is the same in this
 * one. A host's scopes are many, one a task and more, and most of what they hold is the same in all of them.
 */
export function remembered(memory: Memory, key: object, scope: Scope, compute: () => unknown): Known {
  const outer = watch
  try {
    watch = undefined
    const last = memory.get(key)
    if (last && isValid(last, scope)) {
      memory.set(key, last)
      return last.known
    }
    memory.delete(key)
    const own: Watch = { scope, dependencies: [], isWhole: true }
    watch = own
    const value = compute()
    const known = knownAs(value)
    // A lazy view has not read its dependencies yet.
    if (own.isWhole && !isLazy(value)) memory.set(key, { known, dependencies: own.dependencies })
    return known
  } finally {
    watch = outer
  }
}

/** A scope was asked for a name. */
export function looked(scope: Scope, name: string, known: Known | undefined): void {
  if (watch?.scope === scope) watch.dependencies.push({ name, host: undefined, was: valueIn(known) })
}

/** A variable of another host was read, by way of the scope whose value is being computed. */
export function lookedElsewhere(host: string, name: string, was: unknown): void {
  watch?.dependencies.push({ name, host, was })
}

/** It was asked whether another host has a variable. */
export function lookedForElsewhere(host: string, name: string, was: boolean): void {
  watch?.dependencies.push({ name, host, was, isPresence: true })
}

/** What may be different each time was asked for: the time, a file, which names there are; or there was no telling. */
export function markVolatile(): void {
  if (watch) watch.isWhole = false
}

/**
 * In the order that they were looked at, so that nothing is looked at now that computing the value would not look at. What
 * cannot be computed any more is not the same.
 */
function isValid({ dependencies }: Remembered, scope: Scope): boolean {
  try {
    for (const dependency of dependencies)
      if (!isSame(readAgain(dependency, scope), dependency.was)) return false
    return true
  } catch {
    return false
  }
}

function readAgain({ name, host, isPresence }: Dependency, scope: Scope): unknown {
  if (host === undefined) return valueIn(scope.lookup(name))
  const hosts = scope.lookup(hostVarsName)?.value as Readonly<
    Record<string, Readonly<Record<string, unknown>>>
  >
  return isPresence ? name in hosts[host]! : hosts[host]?.[name]
}

function valueIn(known: Known | undefined): unknown {
  return known ? (known.exact ?? known.value) : nothing
}

/** The same value, or a list of the same: those of host names are made anew for each scope. */
function isSame(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true
  if (!Array.isArray(a) || !Array.isArray(b) || a.length !== b.length) return false
  return a.every((item, index) => Object.is(item, b[index]))
}
