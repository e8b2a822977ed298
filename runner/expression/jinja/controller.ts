import { homedir } from 'node:os'
import { resolve } from 'node:path'
import { existsSync, lstatSync, realpathSync, statSync } from '../../disk.js'
import { expandGlob } from '../../glob.js'
import { readEnvironment } from '../environment.js'
import { markVolatile } from '../variable-cache.js'
import type { Controller } from './library/define.js'

/** Access to the controller's files and environment for filters, tests and lookups. */
export const controller: Controller = {
  environment: readEnvironment,
  get home() {
    return homedir()
  },
  kindOf(path) {
    markVolatile()
    const stats = statSync(path, { throwIfNoEntry: false })
    if (!stats) return null
    return stats.isFile() ? 'file' : stats.isDirectory() ? 'directory' : 'other'
  },
  isLink(path) {
    markVolatile()
    return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() ?? false
  },
  inodeOf(path) {
    markVolatile()
    return existsSync(path) ? statSync(path) : undefined
  },
  realPath(path) {
    markVolatile()
    return existsSync(path) ? realpathSync(path) : resolve(path)
  },
  glob(pattern) {
    markVolatile()
    return expandGlob(pattern).filter((path) => existsSync(path))
  },
}
