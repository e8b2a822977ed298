import type { Effects } from '../../expression/compiled.js'
import type { Task } from '../../plan/plays.js'
import { allNames } from '../../vars/scope.js'

/** How much had happened when something was read. */
export interface Moment {
  readonly changes: number
  readonly variables: number
  readonly files: number
}

/** What an answer depends on. */
export interface Dependencies {
  /** Variables. */
  readonly names: ReadonlySet<string>
  /** Another variable, which was not set yet. */
  readonly blockedBy?: string
  /** The names of files; undefined where it may be anything on a host. */
  readonly files?: readonly string[] | undefined
}

/** What has happened in a batch, for telling whether what was read before still holds. */
export interface History {
  readonly moment: Moment
  /** Anything on a host may be another now. */
  changed(): void
  variablesSet(names: readonly string[]): void
  /** A task has written these files, and nothing else. @returns whether an earlier task had written one of them */
  filesWritten(task: Task, names: readonly string[]): boolean
  /** Whether a file that the answer depends on was written since. */
  isOverwritten(since: Moment, dependencies: Dependencies): boolean
  holds(since: Moment, dependencies: Dependencies): boolean
}

/** @param effects each call with effects, such as a `pipe` lookup, counts as a change */
export function createHistory(effects: Effects): History {
  let changes = 0
  /** When each variable was set last, as the value that `variables` had then. */
  const setAt = new Map<string, number>()
  let variables = 0
  /** When each file was written last, and by which task. */
  const writtenAt = new Map<string, { readonly task: Task; readonly at: number }>()
  let files = 0

  const isSetAnew = ({ variables: since }: Moment, { names, blockedBy }: Dependencies): boolean => {
    if (since === variables) return false
    if (names.has(allNames)) return true
    for (const [name, at] of setAt) if (at > since && (names.has(name) || name === blockedBy)) return true
    return false
  }
  return {
    get moment() {
      return { changes: changes + effects.count, variables, files }
    },
    changed() {
      changes++
    },
    variablesSet(names) {
      if (names.length > 0) variables++
      for (const name of names) setAt.set(name, variables)
    },
    filesWritten(task, names) {
      files++
      const isAgain = names.some((name) => (writtenAt.get(name)?.task ?? task) !== task)
      for (const name of names) writtenAt.set(name, { task, at: files })
      return isAgain
    },
    isOverwritten(since, { files: read }) {
      if (since.files === files) return false
      return read?.some((name) => (writtenAt.get(name)?.at ?? 0) > since.files) ?? true
    },
    holds(since, dependencies) {
      const isSame = since.changes === changes + effects.count && !this.isOverwritten(since, dependencies)
      return isSame && !isSetAnew(since, dependencies)
    },
  }
}
