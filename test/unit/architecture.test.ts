import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import { isPair, isScalar, parseDocument, visit } from 'yaml'

const root = resolve(import.meta.dirname, '../..')
const runner = join(root, 'runner')

interface SourceModule {
  readonly path: string
  readonly imports: readonly string[]
}

function readModules(): SourceModule[] {
  return readdirSync(runner, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => {
      const text = readFileSync(join(runner, name), 'utf8')
      const found = text.matchAll(/(?:from|import)\s*\(?\s*'([^']+)'/g)
      return { path: name, imports: [...found].map((match) => match[1]!) }
    })
}

const modules = readModules()

function local(module: SourceModule): string[] {
  return module.imports
    .filter((name) => name.startsWith('.'))
    .map((name) => relative(runner, resolve(runner, dirname(module.path), name)).replace(/\.js$/, '.ts'))
}

const folderOf = (path: string): string => (path.includes('/') ? path.split('/')[0]! : path)

/** Types, constants and helpers that everything may import. */
const vocabulary = ['diagnostic-codes.ts', 'errors.ts', 'events.ts', 'exit-codes.ts', 'glob.ts']

/** What each folder may import, besides itself and the vocabulary at the top. */
const allowed: Readonly<Record<string, readonly string[]>> = {
  syntax: [],
  secrets: [],
  transport: ['secrets'],
  expression: ['k3s', 'syntax', 'secrets', 'transport'],
  vars: ['expression', 'syntax', 'secrets'],
  inventory: ['vars', 'expression', 'syntax', 'secrets', 'transport'],
  k3s: ['expression'],
  modules: ['k3s', 'transport', 'secrets', 'expression', 'vars'],
  plan: ['syntax', 'inventory', 'vars', 'expression', 'modules'],
  engine: ['plan', 'modules', 'transport', 'inventory', 'vars', 'expression', 'secrets', 'syntax'],
  library: ['modules', 'syntax'],
  schema: ['plan', 'modules', 'syntax'],
  cli: [
    'schema',
    'app.ts',
    'version.ts',
    'engine',
    'transport',
    'plan',
    'modules',
    'library',
    'inventory',
    'vars',
    'expression',
    'secrets',
    'syntax',
    'report',
  ],
  report: ['secrets'],
  'diagnostic-codes.ts': [],
  'errors.ts': ['syntax'],
  'events.ts': ['modules'],
  'exit-codes.ts': [],
}

describe('architecture', () => {
  it.each(Object.keys(allowed))('%s imports only what is below it', (folder) => {
    const wrong = modules
      .filter((module) => folderOf(module.path) === folder)
      .flatMap((module) =>
        local(module)
          .filter((path) => ![folder, ...vocabulary, ...allowed[folder]!].includes(folderOf(path)))
          // A reporter shows differences: the type of one is the modules'.
          .filter((path) => !(folder === 'report' && path === 'modules/kit/module.ts'))
          .map((path) => `${module.path} → ${path}`),
      )
    expect(wrong).toEqual([])
  })

  it('has no import cycle, type imports included', () => {
    const graph = new Map(modules.map((module) => [module.path, local(module)]))
    const cycles: string[] = []
    const done = new Set<string>()
    const visit = (path: string, chain: readonly string[]): void => {
      if (chain.includes(path)) cycles.push([...chain.slice(chain.indexOf(path)), path].join(' → '))
      else if (!done.has(path)) for (const next of graph.get(path) ?? []) visit(next, [...chain, path])
      done.add(path)
    }
    for (const path of graph.keys()) visit(path, [])
    expect(cycles).toEqual([])
  })

  it.each([
    ['ssh2', /^transport\/ssh\//],
    ['yaml', /^syntax\//],
    ['ejs', /^expression\/template\/tags\.ts$/],
    ['acorn', /^expression\//],
    ['listr2', /^report\/tty\.ts$/],
    ['p-limit', /^engine\/limits\.ts$/],
    ['esbuild', /^library\/load\.ts$/],
    ['ipaddr.js', /^expression\/helpers\/addresses\.ts$/],
    ['diff', /^report\/format\.ts$/],
  ])('%s has its own importer', (name, place) => {
    const importers = modules.filter((module) =>
      module.imports.some((path) => path === name || path.startsWith(`${name}/`)),
    )
    expect(importers.length).toBeGreaterThan(0)
    expect(importers.map((module) => module.path).filter((path) => !place.test(path))).toEqual([])
  })

  it('starts processes only where a user asked for a program', () => {
    const starters = modules.filter((module) => module.imports.includes('node:child_process'))
    const paths = starters.map((module) => module.path).sort()
    expect(paths).toEqual([
      'cli/commands/vault-files.ts',
      'cli/vault-keys.ts',
      'expression/jinja/programs.ts',
      'inventory/program.ts',
      'secrets/sops.ts',
      'transport/session/bsd-tools.ts',
      'transport/session/local.ts',
      'transport/ssh/config/match-exec.ts',
      // Itself, to keep connections.
      'transport/ssh/keeper/start.ts',
      'transport/ssh/proxy-command.ts',
    ])
  })
})

/** Keywords and arguments whose whole value is an expression. */
const conditions = ['when', 'until', 'changed_when', 'failed_when', 'that']

/** The expressions of a file of YAML, as they are written: in tags, or as conditions. */
function expressionsIn(text: string): { readonly source: string; readonly line: number }[] {
  const found: { source: string; line: number }[] = []
  const add = (source: string, at: number) =>
    found.push({ source: source.trim(), line: text.slice(0, at).split('\n').length })
  for (const tag of text.matchAll(/<%=?([\s\S]*?)%>/g)) add(tag[1]!, tag.index)
  visit(parseDocument(text), {
    Scalar(key, node, path) {
      const pair = path.findLast(isPair)
      const name = isScalar(pair?.key) ? String(pair.key.value) : ''
      if (key === 'key' || !conditions.includes(name) || !node.range) return
      const [start, end] = node.range
      add(text.slice(start, end).replace(/^>-?\n/, ''), start)
    },
  })
  return found
}

describe('roles and playbooks', () => {
  /** Files that may have a longer one, and why. */
  const exceptions: Readonly<Record<string, string>> = {}

  it('have expressions of one line: longer ones are functions in runner/k3s/', () => {
    const files = ['roles', 'playbooks'].flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
        .filter((name) => name.endsWith('.yaml'))
        .map((name) => `${folder}/${name}`),
    )
    const long = files.flatMap((path) =>
      expressionsIn(readFileSync(join(root, path), 'utf8'))
        .filter(({ source }) => source.includes('\n') || source.length > 150)
        .map(({ line }) => ({ path, place: `${path}:${line}` })),
    )
    expect(long.filter(({ path }) => !(path in exceptions)).map(({ place }) => place)).toEqual([])
    expect(Object.keys(exceptions).filter((path) => !long.some((each) => each.path === path))).toEqual([])
  })
})
