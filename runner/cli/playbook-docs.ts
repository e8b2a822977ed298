import { join, resolve } from 'node:path'
import { optionTable } from '../app/options/option-table.js'
import { InputError, usage } from '../errors.js'
import { shippedFolder } from '../library/shipped-folder.js'
import { type PlaybookHeader, readHeader } from '../playbook/header.js'
import { playbookFolders } from '../playbook/load.js'
import { isVaulted } from '../secrets/vault/envelope.js'
import { diskFiles } from '../syntax/files.js'
import { parseYaml } from '../syntax/yaml.js'
import { type Flags, flagsOf, placeholderOf } from './flags/table.js'

export function headerAt(path: string): PlaybookHeader | undefined {
  const files = diskFiles()
  const file = files.read(path)
  const ignore = (): void => undefined
  const node = file && parseYaml(file, ignore)
  const first = node?.kind === 'sequence' ? node.items[0] : undefined
  return first?.kind === 'mapping' ? readHeader(first, files, ignore) : undefined
}

export const shippedPath = (name: string): string => join(shippedFolder('playbooks', diskFiles()), name)

/** Whether a file can be a playbook, unlike a kubeconfig or a saved plan that has the name of a command. */
export function hasPlays(path: string): boolean {
  try {
    const file = diskFiles().read(path)
    return (
      file !== undefined && (isVaulted(file.text) || parseYaml(file, () => undefined)?.kind === 'sequence')
    )
  } catch (error) {
    if (error instanceof InputError) return false
    throw error
  }
}

/** Whether a file is meant as a playbook. A broken one counts, because the shipped playbook must not silently run instead. */
function isPlaybook(path: string): boolean {
  const file = diskFiles().read(path)
  if (!file) return false
  if (isVaulted(file.text)) return true
  const node = parseYaml(file, () => undefined)
  if (!node) return /^-\s/m.test(file.text) && !/^apiVersion:/m.test(file.text)
  const playKey = /^(?:hosts|tasks|roles|(?:[\w.]+\.)?import_playbook)$/
  return (
    node.kind === 'sequence' &&
    node.items.some((item) => item.kind === 'mapping' && item.entries.some(({ key }) => playKey.test(key)))
  )
}

/** Finds the user's playbook that replaces a shipped one. A manifest or an inventory of that name does not. */
export const replacementOf = (name: string, cwd: string): string | undefined =>
  playbookFolders(cwd, diskFiles())
    .map((folder) => resolve(folder, name))
    .find((path) => path !== shippedPath(name) && diskFiles().isFile(path) && isPlaybook(path))

/**
 * Returns the flags of a playbook.
 * @throws InputError if a flag is an option of every run
 */
export function playbookFlags(name: string, cwd: string): Flags {
  const path = playbookPath(name, cwd)
  const header = path !== undefined && diskFiles().read(path)?.text.includes('options') && headerAt(path)
  if (!header) return new Map()
  const flags = flagsOf(header)
  for (const [variable, { flag }] of flags)
    if (Object.hasOwn(optionTable, flag))
      throw usage(
        `${name}: --${flag} is an option of tsplay`,
        `give '${variable}' another name with flag: NAME`,
      )
  return flags
}

/** Finds a playbook as a run would. */
export function playbookPath(name: string, cwd: string): string | undefined {
  const files = diskFiles()
  return playbookFolders(cwd, files)
    .map((folder) => resolve(folder, name))
    .find((each) => files.isFile(each))
}

/** Returns the header of a playbook. A playbook without a header gets an empty description. */
export function findHeader(name: string, cwd: string): PlaybookHeader | undefined {
  const path = playbookPath(name, cwd)
  return path === undefined ? undefined : (headerAt(path) ?? { description: '', options: new Map() })
}

export function shippedNames(): string[] {
  const files = diskFiles()
  const entries = files.list(shippedFolder('playbooks', files)) ?? []
  return entries.flatMap(({ name }) => (name.endsWith('.yaml') ? name : [])).sort()
}

/** Lists the shipped playbooks with their summaries. Files without a header are internal parts and are omitted. */
export function shippedPlaybooks(): [name: string, summary: string][] {
  const folder = shippedFolder('playbooks', diskFiles())
  return shippedNames().flatMap((name): [string, string][] => {
    const header = headerAt(join(folder, name))
    return header ? [[name, header.description.split('\n')[0]!]] : []
  })
}

export function playbookText(name: string, { description, options }: PlaybookHeader): string {
  const names = [...options].map(([variable, option]) =>
    option.type
      ? [`--${option.flag}`, placeholderOf(option), `(${variable})`].filter(Boolean).join(' ')
      : variable,
  )
  const width = Math.max(0, ...names.map((each) => each.length))
  const rows = [...options.values()].map(
    (option, at) => `  ${names[at]!.padEnd(width)}  ${option.description}\n`,
  )
  const synopsis = `tsplay -i INVENTORY ${name}${rows.length > 0 ? ' [-e OPTION=VALUE]...' : ''}`
  const listed = rows.length > 0 ? `\nOptions:\n${rows.join('')}` : ''
  return `Usage: ${synopsis}\n\n${description || 'This playbook has no description.'}\n${listed}`
}
