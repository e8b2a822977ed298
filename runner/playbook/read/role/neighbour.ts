import { resolve } from 'node:path'
import { shippedFolder } from '../../../library/shipped-folder.js'
import type { Files } from '../../../syntax/files.js'
import type { Task } from '../../plays.js'

/** Resolves `ROLE_PATH/../OTHER/FILE` in the shipped roles, for users who copied a shipped role but not its sibling OTHER. */
export function shippedNeighbourPath(path: string, { role }: Task, files: Files): string | undefined {
  const parent = role && `${role.path}/../`
  if (!parent || !path.startsWith(parent)) return undefined
  return resolve(shippedFolder('roles', files), path.slice(parent.length))
}
