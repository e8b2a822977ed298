import { basename, resolve } from 'node:path'
import type { Diagnostic } from '../../errors.js'
import { versionKey, versionOfRole } from '../../library/copies.js'
import { shippedFolder } from '../../library/shipped-folder.js'
import type { Files } from '../../syntax/files.js'
import { readVersion } from '../../version.js'

/** The one rule for copies of shipped roles and playbooks: a copy states the version of this tsplay. */
function refusalOf(path: string, stated: string | undefined, what: string, hint: string): Diagnostic[] {
  const version = readVersion()
  if (stated === version) return []
  const found = stated === undefined ? `has no ${versionKey}` : `is from ${stated}`
  return [{ code: 'role-copy', message: `${path} ${what}, and ${found}. This is tsplay ${version}`, hint }]
}

/** Refuses a project's copy of a role that does not fit this version. */
export function checkRoleCopy(path: string, files: Files): Diagnostic[] {
  const role = basename(path)
  const original = resolve(shippedFolder('roles', files), role)
  return refusalOf(
    path,
    versionOfRole(path, files),
    `replaces the shipped role ${role}`,
    `move it away, copy ${original} again, and repeat your changes. If it is unrelated, rename it`,
  )
}

/** Whether a path ends like that of a part of the shipped playbooks. Only these, and their copies, may import one. */
export function isShippedPart(path: string, files: Files): boolean {
  const name = /\/(parts\/(?:[^/]+\/[^/]+|converge\.yaml))$/.exec(path)?.[1]
  return name !== undefined && files.isFile(resolve(shippedFolder('playbooks', files), name))
}

/** Refuses a project's copy of a playbook that does not fit this version. */
export const checkPlaybookCopy = (path: string, stated: string | undefined, files: Files): Diagnostic[] =>
  refusalOf(
    path,
    stated,
    'is a copy of a shipped playbook, or imports a part of one',
    `import the whole playbook instead, as in "import_playbook: tsplay/apply.yaml". Or copy it again from ${shippedFolder('playbooks', files)}, with parts/`,
  )
