import type { Effects } from '../../expression/compiled.js'
import type { Task } from '../../playbook/plays.js'
import { allNames } from '../../vars/scope.js'

/** A snapshot of the change counters, taken when a result is prefetched. */
export interface Snapshot {
  readonly changes: number
  readonly variables: number
  readonly files: number
}

/** The inputs that a prefetched result depends on. */
export interface Dependencies {
  /** The names of the variables that were read. */
  readonly names: ReadonlySet<string>
  /** A variable that was needed but not set yet. */
  readonly blockedBy?: string
  /** The files that were read, or undefined if the result may depend on any host state. */
  readonly files?: readonly string[] | undefined
}

/** Tracks the changes in a batch, to decide whether a prefetched result is still valid. */
export interface History {
  readonly snapshot: Snapshot
  /** Records an arbitrary change, which invalidates all earlier results. */
  changed(): void
  recordVariablesSet(names: readonly string[]): void
  /** Records that a task wrote only these files. @returns whether an earlier task had written any of them */
  recordFilesWritten(task: Task, names: readonly string[]): boolean
  /** Whether a file that the result depends on was written after the snapshot. */
  isOverwritten(since: Snapshot, dependencies: Dependencies): boolean
  isStillValid(since: Snapshot, dependencies: Dependencies): boolean
}

/** @param effects counts calls with side effects, such as a `pipe` lookup; each one is treated as a change */
export function createHistory(effects: Effects): History {
  let changes = 0
  /** The value of the `variables` counter when each variable was last set. */
  const setAt = new Map<string, number>()
  let variables = 0
  /** When each file was last written, and by which task. */
  const writtenAt = new Map<string, { readonly task: Task; readonly at: number }>()
  let files = 0

  const hasVariableChanged = (
    { variables: since }: Snapshot,
    { names, blockedBy }: Dependencies,
  ): boolean => {
    if (since === variables) return false
    if (names.has(allNames)) return true
    for (const [name, at] of setAt) if (at > since && (names.has(name) || name === blockedBy)) return true
    return false
  }
  return {
    get snapshot() {
      return { changes: changes + effects.count, variables, files }
    },
    changed() {
      changes++
    },
    recordVariablesSet(names) {
      if (names.length > 0) variables++
      for (const name of names) setAt.set(name, variables)
    },
    recordFilesWritten(task, names) {
      files++
      const isRewritten = names.some((name) => (writtenAt.get(name)?.task ?? task) !== task)
      for (const name of names) writtenAt.set(name, { task, at: files })
      return isRewritten
    },
    isOverwritten(since, { files: read }) {
      if (since.files === files) return false
      return read?.some((name) => (writtenAt.get(name)?.at ?? 0) > since.files) ?? true
    },
    isStillValid(since, dependencies) {
      const isSame = since.changes === changes + effects.count && !this.isOverwritten(since, dependencies)
      return isSame && !hasVariableChanged(since, dependencies)
    },
  }
}
