import { dirname } from 'node:path'
import type { Diagnostic } from '../../errors.js'
import { replacedRole } from '../../library/copies.js'
import type { Reader } from '../read/context.js'
import { isShipped } from '../read/language.js'
import { aliasFolder } from '../read/role/find.js'

interface Copy {
  readonly path: string
  readonly original: string
}

/** Returns the project's roles that replace shipped ones, if the run also uses shipped roles. */
export function findCopies(reader: Reader): Copy[] {
  const used = [...reader.usedRoles]
  if (!used.some((path) => isShipped(path, reader))) return []
  return used.flatMap((path) => {
    const original = replacedRole(path, dirname(aliasFolder(reader)), reader.files)
    return original && !isShipped(path, reader) ? [{ path, original }] : []
  })
}

/** Reports the role copies that the errors mention, or all copies if none is mentioned but a shipped file has errors. */
export function diagnoseRoleCopies(found: readonly Diagnostic[], reader: Reader): Diagnostic[] {
  const errors = found.filter(({ severity }) => severity !== 'warning')
  const copies = findCopies(reader)
  const referenced = copies.filter(({ path }) =>
    errors.some(({ span, message }) => `${span?.file.path} ${message}`.includes(`${path}/`)),
  )
  const isShippedBroken = errors.some(({ span }) => span && isShipped(span.file.path, reader))
  const reported = diagnoseOutdatedCopies(reader)
  return (referenced.length === 0 && isShippedBroken ? copies : referenced)
    .map(refusalOf)
    .filter(({ message }) => !reported.some((each) => each.message === message))
}

/** Reports the copies that would load, but lack a file that a shipped role of the run needs. */
export function diagnoseOutdatedCopies(reader: Reader): Diagnostic[] {
  const { files, usedRoles } = reader
  const aliases = aliasFolder(reader)
  const isOutdated = ({ path, original }: Copy): boolean => {
    const table: Record<string, { lacks: string; neededBy: string }> = JSON.parse(
      files.read(`${aliases}/outdated.json`)?.text ?? '{}',
    )
    const entry = table[original]
    return (
      entry !== undefined &&
      usedRoles.has(`${dirname(aliases)}/${entry.neededBy}`) &&
      !files.isFile(`${path}/${entry.lacks}`)
    )
  }
  return findCopies(reader).filter(isOutdated).map(refusalOf)
}

const refusalOf = ({ path, original }: Copy): Diagnostic => ({
  code: 'role-copy',
  message: `${path} replaces the shipped role ${original}, and does not work with this version`,
  hint: `if it is a copy from an earlier version, move it away, copy ${original} again, and repeat your changes`,
})
