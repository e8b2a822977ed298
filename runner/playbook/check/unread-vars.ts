import { dirname, relative, resolve } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { Diagnostic } from '../../errors.js'
import { quote } from '../../expression/helpers/text.js'
import type { Inventory } from '../../inventory/inventory.js'
import { documentedVariables } from '../../library/role-options.js'
import type { Variable } from '../../vars/layers.js'
import { stackOf } from '../../vars/stack.js'
import type { Plan } from '../plays.js'
import type { Reader } from '../read/context.js'
import { ownNamesOf } from './strict.js'

const folderNames = ['group_vars', 'host_vars']

const textOf = ({ value: { span } }: Variable): string | undefined =>
  span?.file.text.slice(span.start, span.end)

const isSame = (a: Variable, b: Variable): boolean =>
  a.value.constant
    ? isDeepStrictEqual(a.value.constant.value, b.value.constant?.value)
    : textOf(a) === textOf(b)

/** Returns the variables of a folder that `extended` has read, and that differ from those in `used` for a host. */
function differences(
  folder: string,
  used: Inventory,
  extended: Inventory,
  { extraVars }: Reader,
): [string, Variable][] {
  const found = new Map<string, Variable>()
  for (const host of used.hosts.keys()) {
    const layers = extended.layersFor(host)
    for (const [name, variable] of layers.flatMap(({ vars }) => [...vars])) {
      if (
        found.has(name) ||
        extraVars.vars.has(name) ||
        !variable.origin.span?.file.path.startsWith(`${folder}/`)
      )
        continue
      const present = stackOf(used.layersFor(host)).winnerOf(name)?.variable
      if (stackOf(layers).winnerOf(name)?.variable === variable && !(present && isSame(variable, present)))
        found.set(name, variable)
    }
  }
  return [...found]
}

/** @param target the directory whose variables are read */
function warning(
  folder: string,
  target: string,
  reason: string,
  variables: readonly [string, Variable][],
  cwd: string,
  { files }: Reader,
): Diagnostic {
  const link = resolve(target, relative(dirname(folder), folder))
  const names = variables.map(([name]) => name)
  const listed = `${names.slice(0, 3).join(', ')}${names.length > 3 ? ` and ${names.length - 3} more` : ''}`
  return {
    code: 'no-effect',
    severity: 'warning',
    message: `${relative(cwd, folder)} is not read ${reason}${listed && `. It would set ${listed}`}`,
    span: variables[0]?.[1].origin.span,
    hint: files.isDirectory(link)
      ? `to use these variables, move them into ${relative(cwd, link)}`
      : `to use it, run: ln -s ${quote(relative(target, folder))} ${quote(relative(cwd, link))}`,
  }
}

const foldersIn = (dir: string, { files }: Reader): string[] =>
  folderNames.map((name) => resolve(dir, name)).filter((folder) => files.isDirectory(folder))

/** Warns of variables next to the first playbook that a later one does not get. */
export function checkVarsOfFirstPlaybook(
  { inventory, plays }: Plan,
  first: string,
  cwd: string,
  reader: Reader,
): void {
  for (const { varsDirs, playbook } of plays) {
    if (!varsDirs || varsDirs.includes(first)) continue
    for (const folder of foldersIn(first, reader)) {
      const lost = differences(
        folder,
        inventory.beside(varsDirs),
        inventory.beside([first, ...varsDirs]),
        reader,
      )
      if (lost.length > 0)
        reader.report(
          warning(folder, varsDirs[0]!, `for ${playbook}, which is in another directory`, lost, cwd, reader),
        )
    }
  }
}

/**
 * Warns of the project's variables that a shipped playbook would get if it were in the project.
 * @param used the variables that expressions read
 */
export function checkVarsOfProject(
  { inventory }: Plan,
  used: ReadonlySet<string>,
  cwd: string,
  reader: Reader,
): void {
  const ownNames = ownNamesOf(inventory)
  const matters = ([name]: [string, Variable]): boolean =>
    !ownNames.has(name) && (used.has(name) || name.startsWith('ansible_') || documentedVariables().has(name))
  for (const dir of [resolve(cwd), resolve(cwd, 'playbooks')]) {
    const folders = dir === inventory.dir ? [] : foldersIn(dir, reader)
    if (folders.length === 0) continue
    // Errors in files that the run does not read must not stop it.
    const errors: string[] = []
    const extended = inventory
      .grown(
        [],
        ({ message, span, severity }) =>
          void (severity === 'warning' || errors.push(`${span?.file.path} ${message}`)),
      )
      .withPlaybookDirs([dir])
      .beside([dir])
    for (const folder of folders) {
      const unread = differences(folder, inventory, extended, reader).filter(matters)
      if (unread.length > 0 || errors.some((text) => text.includes(`${folder}/`)))
        reader.report(
          warning(folder, inventory.dir, 'because it is not next to the inventory', unread, cwd, reader),
        )
    }
  }
}
