import { existsSync, mkdirSync, rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { cacheFolder } from './cache.js'
import { runProcess } from './process.js'

/** A built checkout of tsplay. */
export interface Build {
  readonly name: string
  readonly root: string
}

export const workingTree: Build = { name: 'now', root: resolve(import.meta.dirname, '../..') }

const isBuilt = (root: string): boolean => existsSync(join(root, 'dist/runner/cli.cjs'))

/** Builds a commit in the cache, with the dependencies of its own lock file. A built checkout is used as it is. */
export async function buildCommit(name: string): Promise<Build> {
  if (isBuilt(name)) return { name, root: resolve(name) }
  const found = await runProcess(['git', 'rev-parse', '--verify', '--end-of-options', `${name}^{commit}`])
  const commit = found.stdout.trim()
  const root = join(cacheFolder, commit)
  if (isBuilt(root)) return { name, root }
  mkdirSync(root, { recursive: true })
  await runProcess(['git', 'archive', `--output=${root}.tar`, commit])
  await runProcess(['tar', '-xf', `${root}.tar`, '-C', root])
  rmSync(`${root}.tar`)
  await runProcess(['npm', 'ci', '--ignore-scripts'], { cwd: root })
  await runProcess(['npm', 'run', 'build'], { cwd: root })
  return { name, root }
}
