import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { existsSync, readdirSync, realpathSync, statSync } from 'tsplay/kit'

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

/** Returns the exit status of git: 0 for yes, 1 for no, and another outside a work tree or without git. */
const askGit = (cwd: string, ...words: string[]): number | null =>
  spawnSync('git', words, { cwd, stdio: 'ignore', timeout: 10_000 }).status

const isTracked = (directory: string): boolean => askGit(directory, 'ls-files', '--error-unmatch', '.') === 0

const hasOtherFiles = (directory: string, layout: Layout, prefix = ''): boolean =>
  readdirSync(join(directory, prefix), { withFileTypes: true }).some((entry) =>
    entry.isDirectory()
      ? hasOtherFiles(directory, layout, `${prefix}${entry.name}/`)
      : entry.name !== '.DS_Store' && !layout.test(prefix + entry.name),
  )

/** Makes a directory ignore itself if it has only untracked files of the layout. */
export function ignoreDirectory(directory: string, layout: Layout): void {
  const file = join(directory, '.gitignore')
  try {
    if (existsSync(file) || hasOtherFiles(directory, layout)) return
    if (readdirSync(directory).length > 0 && !isTracked(directory))
      writeFileSync(file, ignoreAll, { flag: 'wx' })
  } catch (error) {
    // The directory is missing or read-only. `isExposed` reports the consequence.
    if (!(error instanceof Error && 'errno' in error)) throw error
  }
}

/** Whether `git add` would stage the file, or a new file in the directory. */
export function isExposed(path: string): boolean {
  if (!existsSync(path)) return false
  const file = join(realpathSync(path), statSync(path).isDirectory() ? 'token' : '')
  return askGit(dirname(file), 'check-ignore', '--quiet', file) === 1
}
