import { statSync } from 'node:fs'
import { homedir } from 'node:os'
import { join, resolve } from 'node:path'
import { type Diagnostic, InputError } from '../../errors.js'
import type { SourceFile, Span } from '../../source.js'
import { diskFiles } from '../../syntax/files.js'

/** One setting in ansible.cfg, such as `forks = 20` under `[defaults]`. */
export interface Setting {
  readonly section: string
  readonly key: string
  readonly value: string
  readonly span: Span
}

/**
 * Finds ansible.cfg in Ansible's order: `ANSIBLE_CONFIG`, the current directory, the home directory, then /etc/ansible.
 * The current directory is skipped if it is world-writable.
 */
export function findConfig(
  env: NodeJS.ProcessEnv,
  cwd: string,
  report: (warning: Diagnostic) => void,
): SourceFile | undefined {
  const files = diskFiles()
  const read = (path: string): SourceFile | undefined => {
    if (files.isDirectory(path)) return undefined
    try {
      const file = files.read(path)
      if (file?.text.includes('\0'))
        throw new InputError([{ code: 'option', message: `${path} cannot be read: it is not UTF-8 text` }])
      return file && { path, text: file.text.replace(/\r(?!\n)/g, '\n') }
    } catch (error) {
      // Like Ansible, skip the file only if permission is denied.
      if (!(error instanceof InputError && error.message.includes('permission denied'))) throw error
      report({ code: 'option', severity: 'warning', message: `${error.message}; it is ignored` })
      return undefined
    }
  }
  const { ANSIBLE_CONFIG: configured } = env
  const localPath = join(cwd, 'ansible.cfg')
  const isWorldWritable = modeOf(cwd) & 0o002
  const envPath = configured && resolve(cwd, configured.replace(/^~(?=\/|$)/, homedir()))
  const first = envPath && (read(envPath) ?? read(join(envPath, 'ansible.cfg')))
  const localConfig = first || isWorldWritable ? undefined : read(localPath)
  if (!first && isWorldWritable && files.isFile(localPath))
    report({
      code: 'option',
      severity: 'warning',
      message: `${localPath} is ignored, because any user can write to its directory`,
      hint: `run chmod o-w ${cwd}, or set ANSIBLE_CONFIG=${localPath}`,
    })
  return first || localConfig || read(join(homedir(), '.ansible.cfg')) || read('/etc/ansible/ansible.cfg')
}

function modeOf(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.mode ?? 0
}

/**
 * Parses the file like Python's configparser. A line that is indented further than its key continues the value, and
 * `[DEFAULT]` applies to every section. If a setting appears twice, the later one wins.
 */
export function readConfig(file: SourceFile): Setting[] {
  const found = new Map<string, Setting>()
  const sections = new Set<string>()
  let section = ''
  let last: { readonly name: string; readonly indent: number } | undefined
  let start = 0
  for (const line of file.text.split(/\n|\r(?!\n)/)) {
    const indent = line.search(/\S|$/)
    const span = { file, start: start + indent, end: start + line.trimEnd().length }
    start += line.length + 1
    const text = line.replace(/(^|\s);.*$/s, '').trim()
    if (text === '' || text.startsWith('#')) continue
    const separatorIndex = text.search(/[=:]/)
    if (last && indent > last.indent) {
      const before = found.get(last.name)!
      found.set(last.name, { ...before, value: `${before.value}\n${text}` })
    } else if (text.startsWith('[')) {
      section = /^\[([^\]]+)\]/.exec(text)?.[1] ?? ''
      sections.add(section)
      last = undefined
    } else if (separatorIndex > 0) {
      const key = text.slice(0, separatorIndex).trimEnd().toLowerCase()
      last = { name: `${section}.${key}`, indent }
      found.set(last.name, { section, key, value: text.slice(separatorIndex + 1).trimStart(), span })
    }
  }
  return [...found.values()].flatMap((setting) =>
    setting.section === 'DEFAULT'
      ? [...sections]
          .filter((each) => !found.has(`${each}.${setting.key}`))
          .map((each) => ({ ...setting, section: each }))
      : [setting],
  )
}
