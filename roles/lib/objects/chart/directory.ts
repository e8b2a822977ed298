import { posix } from 'node:path'
import { existsSync, markInput, readdirSync, readFileSync, statSync } from 'tsplay/kit'
import type { ChartFiles } from './archive.js'

/** Converts a pattern of Go's `filepath.Match`. */
function globOf(pattern: string): RegExp {
  const source = pattern.replace(/\[[^\]]+\]|\\?./g, (part) => {
    if (part === '*' || part === '?') return part === '*' ? '[^/]*' : '[^/]'
    return part.length > 2 ? part : RegExp.escape(part.at(-1)!)
  })
  return new RegExp(`^${source}$`)
}

/** Reads `.helmignore` as Helm does. Unlike in git, `!x` ignores all but `x`, and brings nothing back. */
function ignoreRules(text: string): (path: string, isDirectory: boolean) => boolean {
  const lines = text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => /^[^#]/.test(line))
  if (lines.some((line) => line.includes('**'))) throw new Error('Helm does not support ** in .helmignore')
  const rules = [...lines, 'templates/.?*', '.git'].map((line) => {
    const pattern = line.replace(/^!|\/$/g, '')
    const glob = globOf(pattern.replace(/^\//, ''))
    return (path: string, isDirectory: boolean): boolean =>
      line.startsWith('!') !==
      ((isDirectory || !line.endsWith('/')) && glob.test(pattern.includes('/') ? path : posix.basename(path)))
  })
  return (path, isDirectory) => rules.some((rule) => rule(path, isDirectory))
}

/** Reads the files that `helm package` would take. @throws Error */
export function readChartDirectory(root: string): ChartFiles {
  const read = (path: string): Buffer => {
    markInput(`${root}/${path}`)
    return readFileSync(`${root}/${path}`)
  }
  const isIgnored = ignoreRules(existsSync(`${root}/.helmignore`) ? String(read('.helmignore')) : '')
  const filesIn = (directory: string): [string, Buffer][] => {
    markInput(`${root}/${directory}`)
    return readdirSync(`${root}/${directory}`).flatMap((name): [string, Buffer][] => {
      const path = `${directory}${name}`
      const status = statSync(`${root}/${path}`, { throwIfNoEntry: false })
      if (isIgnored(path, status?.isDirectory() ?? false)) return []
      if (status?.isDirectory()) return filesIn(`${path}/`)
      if (!status?.isFile()) throw new Error(`${path} is not a regular file`)
      return [[path, read(path)]]
    })
  }
  return new Map(filesIn(''))
}
