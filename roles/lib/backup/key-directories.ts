import { spawnSync } from 'node:child_process'
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'tsplay/kit'

/** Whether a file is tsplay's, by its path inside a directory of keys. */
type Layout = RegExp

const backup = String.raw`[^/]+/(?:manifest\.json|SHA256SUMS|(?:agent-)?token|snapshot(?:\.zip)?|(?:db|tls|kubernetes|config-[^/]+)\.tar)|\.[^/]+\.part/.*`

export const layouts = {
  backups: new RegExp(`^(?:[^/]+/)?(?:${backup})$`),
  kubeconfigs: /^[^/]+@[^/]+\.yaml(?:\..*~)?$/,
  snapshots: /\/(?:tsplay\/token|before)-v[^/]+$/,
  new: /./,
} as const satisfies Record<string, Layout>

const ignoreAll = '# Written by tsplay: this directory holds keys of a cluster.\n*\n'

/** The exit status is 0 for yes, 1 for no, and another outside a work tree or without git. */
const askGit = (cwd: string, ...words: string[]) =>
  spawnSync('git', words, { cwd, encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'], timeout: 10_000 })

/** Returns the directory in which to ask git about a file or a directory, and its name there. */
function placeOf(path: string): [directory: string, name: string] {
  const real = realpathSync(path)
  return statSync(real).isDirectory() ? [real, ''] : [dirname(real), basename(real)]
}

/** Whether git tracks the file, or a file in the directory. */
export function isTracked(path: string): boolean {
  if (!existsSync(path)) return false
  const [directory, name] = placeOf(path)
  return askGit(directory, 'ls-files', '--error-unmatch', '--', `:(literal)${name || '.'}`).status === 0
}

/** Returns the relative path of the first file that passes the test. */
function findFile(directory: string, test: (path: string) => boolean, prefix = ''): string | undefined {
  for (const entry of readdirSync(join(directory, prefix), { withFileTypes: true })) {
    const path = prefix + entry.name
    const found = entry.isDirectory() ? findFile(directory, test, `${path}/`) : test(path) && path
    if (found) return found
  }
  return undefined
}

const hasOtherFiles = (directory: string, layout: Layout): boolean =>
  findFile(directory, (path) => basename(path) !== '.DS_Store' && !layout.test(path)) !== undefined

/** A missing or read-only directory is not an error. `isExposed` reports the consequence. */
function unlessInaccessible<T>(action: () => T): T | undefined {
  try {
    return action()
  } catch (error) {
    if (error instanceof Error && 'errno' in error) return undefined
    throw error
  }
}

/** Makes a directory ignore itself if it has only untracked files of the layout. */
export function ignoreDirectory(directory: string, layout: Layout): void {
  const file = join(directory, '.gitignore')
  unlessInaccessible(() => {
    if (existsSync(file) || hasOtherFiles(directory, layout)) return
    if (readdirSync(directory).length > 0 && !isTracked(directory))
      writeFileSync(file, ignoreAll, { flag: 'wx' })
  })
}

/** Whether `git add` would stage the file, or a new file in the directory. */
export function isExposed(path: string): boolean {
  if (!existsSync(path)) return false
  const file = join(realpathSync(path), statSync(path).isDirectory() ? 'token' : '')
  return askGit(dirname(file), 'check-ignore', '--quiet', file).status === 1
}

/** Adds a file or directory to `.git/info/exclude`, which changes nothing that the user commits. */
export function exclude(path: string): void {
  const [directory, name] = placeOf(path)
  const { stdout } = askGit(directory, 'rev-parse', '--git-path', 'info/exclude', '--show-prefix')
  const [list = '', prefix = ''] = stdout.split('\n')
  // The root of the work tree has no pattern of its own.
  if (prefix + name === '') return
  const line = `/${(prefix + name).replace(/[\\*?[ ]/g, '\\$&')}`
  const file = resolve(directory, list)
  unlessInaccessible(() => {
    mkdirSync(dirname(file), { recursive: true })
    if (existsSync(file) && readFileSync(file, 'utf8').split('\n').includes(line)) return
    appendFileSync(file, `\n# Written by tsplay: keys of a cluster.\n${line}\n`)
  })
}

const entriesIn = (directory: string): string[] =>
  (unlessInaccessible(() => readdirSync(directory)) ?? []).map((name) => join(directory, name))

/** Returns the copies of a file that `backup: true` has left. */
export const copiesOf = (file: string): string[] =>
  entriesIn(dirname(file)).filter((path) => path.startsWith(`${file}.`) && path.endsWith('~'))

/** Ignores a directory of an earlier run, or else each part of it that has keys. Returns the parts that git would still add. */
export function ignoreEarlier(directory: string, layout: Layout): string[] {
  ignoreDirectory(directory, layout)
  if (unlessInaccessible(() => readFileSync(join(directory, '.gitignore'), 'utf8')) === ignoreAll) return []
  const isKey = (path: string): boolean => layout.test(path) && !/(?:manifest\.json|SHA256SUMS)$/.test(path)
  return entriesIn(directory).filter((part) => {
    const name = basename(part)
    const key = unlessInaccessible(() =>
      statSync(part).isDirectory() ? findFile(directory, isKey, `${name}/`) : isKey(name) && name,
    )
    if (!key || !isExposed(join(directory, key))) return false
    if (statSync(part).isDirectory()) ignoreDirectory(part, layout)
    if (isExposed(join(directory, key)) && isExposed(part)) exclude(part)
    return isExposed(join(directory, key))
  })
}

export const exposureWarning = (path: string) => ({
  title: `Warning about ${path}`,
  lines: [
    'It has keys of the cluster, and git does not ignore it. Remove it with git rm -r --cached.',
    'If git does not track it, add it to .gitignore.',
  ],
})
