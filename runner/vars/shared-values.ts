import type { Finding } from '../expression/variable-cache.js'
import type { Layer } from './layers.js'

/** Which values may have been computed from a name, by that name. */
type Readers = Map<string, Set<string>>

/**
 * Values of variables that hold in all scopes of a host which differ in nothing but what tasks have set since. What such a variable
 * was computed from is known, so that a new value makes others worthless only where they depend on it.
 */
export class SharedValues {
  /** How often a value was added. */
  additions = 0
  private set: Layer['vars'] = new Map()
  private values = new Map<string, Finding>()
  private readers: Readers = new Map()

  /** From now on, tasks have set these variables, and none of those before is gone. */
  follow(set: Layer['vars']): void {
    if (set === this.set) return
    if (this.values.size > 0)
      for (const [name, variable] of set) if (this.set.get(name) !== variable) this.forget(name)
    this.set = set
  }

  /** Takes over the values of another place, but for those that depend on a name which stands for something else here. */
  adopt(from: SharedValues, isSame: (name: string) => boolean): void {
    this.set = from.set
    this.values = new Map(from.values)
    // What other places add to them as well does no harm.
    this.readers = from.readers
    for (const name of from.values.keys()) if (!isSame(name)) this.forget(name)
  }

  /** Whether the values are those of a scope in which tasks have set these variables. */
  holdFor(set: Layer['vars'] | undefined): boolean {
    return set === this.set
  }

  get(name: string): Finding | undefined {
    const found = this.values.get(name)
    if (!found?.others || found.others.every((each) => each.areSame())) return found
    this.forget(name)
    return undefined
  }

  add(name: string, finding: Finding): void {
    this.additions++
    this.values.set(name, finding)
    for (const look of finding.dependencies) {
      const readers = this.readers.get(look.name)
      if (readers) readers.add(name)
      else this.readers.set(look.name, new Set([name]))
    }
  }

  /** These names, and all whose values were computed from them. */
  dependents(names: Iterable<string>): ReadonlySet<string> {
    const found = new Set(names)
    // A set that grows meanwhile is gone through to its new end.
    for (const name of found) for (const reader of this.readers.get(name) ?? []) found.add(reader)
    return found
  }

  /** What was computed from a name is only there where the name is. */
  private forget(name: string): void {
    if (!this.values.delete(name)) return
    for (const reader of this.readers.get(name) ?? []) this.forget(reader)
  }
}
