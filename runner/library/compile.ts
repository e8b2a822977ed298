import { createRequire } from 'node:module'
import { dirname, resolve } from 'node:path'
import { compileFunction } from 'node:vm'
import type { BuildFailure, Message } from 'esbuild'
import { guardedFs, guardedPromises } from '../disk.js'
import { type Diagnostic, InputError } from '../errors.js'
import type { Span } from '../source.js'
import type { Files } from '../syntax/files.js'
import * as api from './api.js'
import type { CodeFile } from './find.js'
import * as kit from './kit.js'

/** Returns a file's exports. The file is executed on the first call. */
export type Loader = () => Readonly<Record<string, unknown>>

/** Generates the source code of an array with one loader per file. */
export const loadersSource = (found: readonly CodeFile[]): string =>
  `[${found.map(({ path }) => `() => require(${JSON.stringify(path)})`).join(',\n')}]`

const providedModules: Readonly<Record<string, unknown>> = {
  ...{ tsplay: api, 'tsplay/kit': kit },
  ...{
    fs: guardedFs,
    'node:fs': guardedFs,
    'fs/promises': guardedPromises,
    'node:fs/promises': guardedPromises,
  },
}

/**
 * Bundles the files and their imports, without type checking. All files see the first file's path as `__filename`.
 * @param shipped the directory that `tsplay/roles` resolves to
 * @throws InputError for syntax errors and missing imports
 */
export function compile(found: readonly CodeFile[], shipped: string, files: Files): readonly Loader[] {
  const [first] = found
  if (!first) return []
  const dir = dirname(first.path)
  const module = { exports: [] as Loader[] }
  const projectRequire = createRequire(first.path)
  const alias = { 'tsplay/roles': shipped }
  const run = compileFunction(bundle(found, alias, files), ['require', 'module', '__filename', '__dirname'], {
    filename: first.path,
  })
  run((name: string) => providedModules[name] ?? projectRequire(name), module, first.path, dir)
  return module.exports
}

function bundle(found: readonly CodeFile[], alias: Record<string, string>, files: Files): string {
  const { buildSync } = createRequire(import.meta.url)('esbuild') as typeof import('esbuild')
  try {
    return buildSync({
      stdin: { contents: `module.exports = ${loadersSource(found)}`, resolveDir: '/' },
      absWorkingDir: process.cwd(),
      bundle: true,
      write: false,
      format: 'cjs',
      platform: 'node',
      target: 'node26',
      alias,
      external: ['tsplay'],
      logLevel: 'silent',
    }).outputFiles[0]!.text
  } catch (error) {
    throw new InputError(diagnosticsOf(error as BuildFailure, files))
  }
}

function diagnosticsOf(failure: BuildFailure, files: Files): Diagnostic[] {
  if (!Array.isArray(failure.errors)) throw failure
  return failure.errors.map((error) => ({ code: 'library', message: error.text, span: spanOf(error, files) }))
}

function spanOf({ location }: Message, files: Files): Span | undefined {
  const source = location && files.read(resolve(location.file))
  if (!location || !source) return undefined
  const before = source.text
    .split('\n')
    .slice(0, location.line - 1)
    .join('\n').length
  const start = before + (location.line > 1 ? 1 : 0) + location.column
  return { file: source, start, end: start + Math.max(1, location.length) }
}
