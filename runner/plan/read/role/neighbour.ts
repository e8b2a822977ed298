import { resolve } from 'node:path'
import { shippedFolder } from '../../../library/shipped-folder.js'
import type { Files } from '../../../syntax/files.js'
import type { Task } from '../../plays.js'

/** Maps `ROLE_PATH/../OTHER/FILE` to the shipped role OTHER, for a copy of a shipped role whose neighbour was not copied. */
export function shippedNeighbourPath(path: string, { role }: Task, files: Files): string | undefined {
  const parent = role && `${role.path}/../`
  if (!parent || !path.startsWith(parent)) return undefined
  return resolve(shippedFolder('roles', files), path.slice(parent.length))
}
