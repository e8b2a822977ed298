import type { LoopResult } from '../cluster/types.js'

/** A change that a running node loads only when it restarts. */
export interface RestartReason {
  /** A path, or a few words for the plan. */
  readonly name: string
  /** What must restart: the `service` of the node, only its `runtime`, or both and all `pods`. */
  readonly needs: 'service' | 'runtime' | 'pods'
  /** Set once the node has had its turn. */
  readonly handled?: boolean
}

export type FileResults = LoopResult<string | { dest?: string; path?: string }>

/** Returns the paths that loops over files have changed. */
export const changedPaths = (...loops: readonly (FileResults | undefined)[]): string[] =>
  loops
    .flatMap((loop) => loop?.results ?? [])
    .filter(({ changed }) => changed)
    .flatMap(({ item }) => (typeof item === 'string' ? item : (item.dest ?? item.path ?? [])))

/** Whether a file adds settings to a service. */
export const isDropIn = (path: string): boolean => /\/config\.yaml\.d\/|\.service\.d\//.test(path)
