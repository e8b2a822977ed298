import { type Known, knownAs, type Scope } from './compiled.js'
import { isLazy } from './data.js'
import { hostVarsName } from './javascript/names.js'
import { OtherHosts } from './variable-changes.js'

/** A variable that a value was computed from, the host's own or another's, as it was. */
interface Dependency {
  readonly name: string
  readonly host: string | undefined
  readonly was: unknown
  /** Only whether it is defined was asked. */
  readonly isPresence?: true
}

/** What a scope found under a name. */
export interface Finding {
  /** Nothing where the name is not defined. */
  readonly known: Known | undefined
  /** What the value was computed from. */
  readonly dependencies: readonly Dependency[]
  /** It stays as long as the definitions that the hosts see: nothing of the state of the run is in it. */
  readonly isStable: boolean
  /** What of other hosts is in it. */
  readonly others?: readonly OtherHosts[] | undefined
}

/** What is behind a value: the names that it was computed from. */
export interface Origins {
  readonly names: Set<string>
  readonly others: Set<OtherHosts>
}

/** What is looked at while one value is computed. */
interface Watch {
  /** The scope that it is computed in: what other scopes look at for their own values is theirs to watch. */
  readonly scope: Scope
  /** Nothing where a value is only compared with what it was. */
  readonly dependencies: Dependency[] | undefined
  /** Whether the dependencies are complete. */
  isWhole: boolean
  isStable: boolean
  /** What of other hosts was looked at. */
  elsewhere: Origins | undefined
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
export const noDependencies: readonly Dependency[] = []

let watch: Watch | undefined

/**
 * The value that `compute` gives, remembered from an earlier scope if everything that it was computed from is the same in this
 * one. A host's scopes are many, one a task and more, and most of what they hold is the same in all of them.
 */
export function remembered(memory: Memory, key: object, scope: Scope, compute: () => unknown): Finding {
  const outer = watch
  try {
    const last = memory.get(key)
    if (last) {
      const again: Watch = {
        scope,
        dependencies: undefined,
        isWhole: true,
        isStable: true,
        elsewhere: undefined,
      }
      watch = again
      if (isValid(last, scope)) {
        memory.set(key, last)
        return {
          known: last.known,
          dependencies: last.dependencies,
          isStable: again.isStable,
          others: othersOf(again),
        }
      }
      memory.delete(key)
    }
    const dependencies: Dependency[] = []
    const own: Watch = { scope, dependencies, isWhole: true, isStable: true, elsewhere: undefined }
    watch = own
    const value = compute()
    const known = knownAs(value)
    // What a lazy view will look at is not told yet.
    const isWhole = own.isWhole && !isLazy(value)
    if (isWhole) memory.set(key, { known, dependencies })
    return { known, dependencies, isStable: isWhole && own.isStable, others: othersOf(own) }
  } finally {
    watch = outer
  }
}

function othersOf({ elsewhere, isStable }: Watch): Finding['others'] {
  if (!elsewhere || !isStable) return undefined
  const { names, others } = elsewhere
  return names.size > 0 ? [...others, new OtherHosts(names)] : [...others]
}

function elsewhereOf(own: Watch): Origins {
  own.elsewhere ??= { names: new Set(), others: new Set() }
  return own.elsewhere
}

/** A scope was asked for a name. */
export function looked(scope: Scope, name: string, { known, isStable, others }: Finding): void {
  if (watch?.scope !== scope) return
  if (!isStable) watch.isStable = false
  else if (others) for (const each of others) elsewhereOf(watch).others.add(each)
  watch.dependencies?.push({ name, host: undefined, was: valueIn(known) })
}

/**
 * A variable of another host was asked for, by way of the scope whose value is being computed.
 * @param trace adds what is behind that variable; false where it may be another at any time
 */
export function lookedElsewhere(
  host: string,
  name: string,
  was: unknown,
  trace: (origins: Origins) => boolean,
): void {
  if (!watch) return
  if (watch.isStable && !trace(elsewhereOf(watch))) watch.isStable = false
  watch.dependencies?.push({ name, host, was })
}

/** It was asked whether another host has a variable. */
export function lookedForElsewhere(host: string, name: string, was: boolean): void {
  if (!watch) return
  elsewhereOf(watch).names.add(name)
  watch.dependencies?.push({ name, host, was, isPresence: true })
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
