import { realpathSync, rmSync, type Stats, statSync } from 'node:fs'
import { resolve } from 'node:path'
import { isStream } from '../replace-file.js'

function statOf(path: string): Stats | undefined {
  try {
    return statSync(path)
  } catch {
    return undefined
  }
}

/**
 * Remembers the present versions of a run's output files. The returned function deletes those that the run has not replaced,
 * so that stale output is not mistaken for its result.
 */
export function watchStaleFiles(
  paths: readonly (string | undefined)[],
  cwd: string,
  warn: (text: string) => void,
): () => void {
  const earlier = paths.flatMap((given) => {
    const path = resolve(cwd, given ?? '')
    const found = given === undefined || given === '-' ? undefined : statOf(path)
    return found && !isStream(path, found) ? { path, found } : []
  })
  return () => {
    for (const { path, found } of earlier) {
      const now = statOf(path)
      try {
        if (now?.ino === found.ino && now.ctimeMs === found.ctimeMs) rmSync(realpathSync(path))
      } catch {
        warn(`warning: ${path} is from an earlier run, and cannot be deleted\n`)
      }
    }
  }
}
