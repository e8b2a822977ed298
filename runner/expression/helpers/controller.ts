import { homedir } from 'node:os'
import { isAbsolute, join, posix } from 'node:path'
import { markInput } from '../../disk.js'
import { InputError } from '../../errors.js'
import { needsSops } from '../../secrets/sops.js'
import { isVaulted } from '../../secrets/vault/envelope.js'
import { decodeUtf8, readBytes, withoutByteOrderMark } from '../../syntax/files.js'
import { EvaluationError } from '../compiled.js'
import { readEnvironment } from '../environment.js'
import { markVolatile } from '../variable-cache.js'
import { text } from './argument.js'

export function basename(path: unknown): string {
  return posix.basename(text('basename', path))
}

export function dirname(path: unknown): string {
  return posix.dirname(text('dirname', path))
}

export function env(name: unknown, fallback?: unknown): unknown {
  const value = readEnvironment(text('env', name)) ?? fallback
  if (value !== undefined) return value
  throw new EvaluationError(
    `the environment variable ${name} is not set`,
    undefined,
    `write env('${name}', default)`,
  )
}

/**
 * Reads a text file on the controller, even an encrypted one. The path must be absolute or start with `~/`, because the base directory of a
 * relative path would be ambiguous.
 * @throws EvaluationError if the file cannot be read or is not UTF-8
 */
export function readStoredFile(path: unknown): string {
  markVolatile()
  const givenPath = text('readFile', path)
  const absolute = givenPath.startsWith('~/') ? join(homedir(), givenPath.slice(2)) : givenPath
  if (!isAbsolute(absolute))
    throw new EvaluationError(
      `readFile: ${givenPath} is a relative path`,
      undefined,
      `write playbook_dir + '/${givenPath}' or role_path + '/files/${givenPath}'`,
    )
  try {
    const bytes = readBytes(absolute)
    if (!bytes) throw new EvaluationError(`readFile: ${absolute}: the file does not exist`)
    markInput(absolute)
    return withoutByteOrderMark(decodeUtf8(absolute, bytes))
  } catch (error) {
    throw error instanceof InputError
      ? new EvaluationError(`readFile: ${error.diagnostics[0]?.message}`)
      : error
  }
}

/** Reads a file as `readStoredFile` does. @throws EvaluationError also if it is encrypted */
export function readFile(path: unknown): string {
  const content = readStoredFile(path)
  if (!isVaulted(content) && !needsSops({ path: String(path), text: content })) return content
  throw new EvaluationError(
    `readFile: ${path} is encrypted`,
    undefined,
    'put the secret into an encrypted file of variables',
  )
}
