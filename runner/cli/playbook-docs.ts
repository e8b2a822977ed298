import { join, resolve } from 'node:path'
import { shippedFolder } from '../library/shipped-folder.js'
import { type PlaybookHeader, readHeader } from '../playbook/header.js'
import { playbookFolders } from '../playbook/load.js'
import { diskFiles } from '../syntax/files.js'
import { parseYaml } from '../syntax/yaml.js'

export function headerAt(path: string): PlaybookHeader | undefined {
  const file = diskFiles().read(path)
  const ignore = (): void => undefined
  const node = file && parseYaml(file, ignore)
  const first = node?.kind === 'sequence' ? node.items[0] : undefined
  return first?.kind === 'mapping' ? readHeader(first, ignore) : undefined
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
  const width = Math.max(0, ...[...options.keys()].map((option) => option.length))
  const rows = [...options].map(([option, meaning]) => `  ${option.padEnd(width)}  ${meaning}\n`)
  const usage = `tsplay -i INVENTORY ${name}${rows.length > 0 ? ' [-e OPTION=VALUE]...' : ''}`
  const listed = rows.length > 0 ? `\nOptions:\n${rows.join('')}` : ''
  return `Usage: ${usage}\n\n${description || 'This playbook has no description.'}\n${listed}`
}
