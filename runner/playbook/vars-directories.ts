import { resolve } from 'node:path'
import type { LoadedInventory } from '../inventory/inventory.js'
import type { Files } from '../syntax/files.js'
import { allTasks } from './check/index.js'
import { dialectOf } from './dialect.js'
import type { Play } from './plays.js'

/**
 * Sets the directories whose `group_vars` and `host_vars` apply to a play. Later ones win.
 * @param first the directory of the first playbook of the command. Shipped playbooks have no variables of their own
 * @param entry the directory of the playbook of the command that has or imports the play
 */
export function withVarsDirs(play: Play, first: string, entry: string): Play {
  const isIsolated = ({ span }: Pick<Play, 'span'>): boolean => dialectOf(span).ignoresVarsOfOtherPlaybooks
  const usesFirst = !isIsolated(play) || !allTasks(play).every(isIsolated)
  const dirs = [...(usesFirst ? [first] : []), entry, play.playbookDir].map((dir) => resolve(dir))
  const varsDirs = dirs.filter((dir, at) => dirs.lastIndexOf(dir) === at)
  return varsDirs.join() === resolve(first) ? play : { ...play, varsDirs }
}

/** Reads the variables next to later and imported playbooks. */
export function withVarsOfPlays(
  inventory: LoadedInventory,
  plays: readonly Play[],
  files: Files,
): LoadedInventory {
  const dirs = [...new Set(plays.flatMap(({ varsDirs }) => varsDirs ?? []))].filter((dir) =>
    ['group_vars', 'host_vars'].some((name) => files.isDirectory(resolve(dir, name))),
  )
  return dirs.length > 0 ? inventory.withPlaybookDirs(dirs) : inventory
}
