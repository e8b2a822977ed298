import { existsSync, readFileSync, statSync } from 'node:fs'
import { isAbsolute, join } from 'node:path'
import { unrestricted } from '../../../disk.js'
import { expandGlob } from '../../../glob.js'
import { type ConfigLine, ConnectError } from '../../transport.js'
import { parseConfig } from './lines.js'

/** Reads ssh_config files and caches them for the run. */
export interface ConfigFiles {
  /** Returns no lines for a missing file, unless it is required. @throws ConnectError 'config' if the file cannot be read */
  lines(file: string, isRequired?: boolean): readonly ConfigLine[]
  /** Expands an `Include` pattern, relative to `folder`, into a sorted list of files. The list may be empty. */
  included(path: string, folder: string): readonly string[]
}

export function configFiles(): ConfigFiles {
  const known = new Map<string, ConfigLine[]>()
  const globs = new Map<string, string[]>()
  return {
    lines(file, isRequired) {
      if (isRequired && !existsSync(file))
        throw new ConnectError('config', `${file} does not exist`, 'correct -F in the ssh arguments')
      return known.getOrInsertComputed(file, () => parseConfig(read(file), file))
    },
    included(path, folder) {
      const full = isAbsolute(path) ? path : join(folder, path)
      return globs.getOrInsertComputed(full, () => unrestricted(() => expandGlob(full)))
    },
  }
}

/** The size limit of an ssh_config file. */
const maxBytes = 50 * 1024 * 1024

function read(file: string): string {
  try {
    if (statSync(file).size > maxBytes) throw new ConnectError('config', `${file} is larger than 50 MiB`)
    return readFileSync(file, 'utf8')
  } catch (error) {
    if (error instanceof ConnectError) throw error
    const { code } = error as NodeJS.ErrnoException
    if (code === 'ENOENT' || code === 'ENOTDIR' || code === 'EISDIR') return ''
    throw new ConnectError('config', `${file} cannot be read (${code})`, 'make it readable, or use ssh -F')
  }
}
