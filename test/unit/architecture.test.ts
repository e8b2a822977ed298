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

function readModules(folder: string): SourceModule[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => {
      const text = readFileSync(join(folder, name), 'utf8')
      const found = text.matchAll(/(?<!')\b(?:from|import)\s*\(?\s*'([^']+)'/g)
      return { path: name, imports: [...found].map((match) => match[1]!) }
    })
}

const modules = readModules(runner)

function localImports(module: SourceModule): string[] {
  return module.imports
    .filter((name) => name.startsWith('.'))
    .map((name) => relative(runner, resolve(runner, dirname(module.path), name)).replace(/\.js$/, '.ts'))
}

const folderOf = (path: string): string => (path.includes('/') ? path.split('/')[0]! : path)

/** The parts of runner/, lowest first. Each imports only earlier ones, so no two folders import each other. */
const layers = [
  'source.ts',
  'diagnostic-codes.ts',
  'exit-codes.ts',
  'errors.ts',
  'advice.ts',
  'changes.ts',
  'events.ts',
  'problems.ts',
  'disk.ts',
  'replace-file.ts',
  'glob.ts',
  'host-ranges.ts',
  'json.ts',
  'sum.ts',
  'limits.ts',
  'version.ts',
  'run-names.ts',
  'syntax',
  'secrets',
  'transport',
  'report',
  'expression',
  'vars',
  'inventory',
  'modules',
  'library',
  'python',
  'playbook',
  'schema',
  'engine',
  'app',
  'api.ts',
  'index.ts',
  'cli',
  'cli.ts',
] as const

type Layer = (typeof layers)[number]

/** Lower layers that a directory must not import either. */
const forbidden: Readonly<Partial<Record<Layer, readonly Layer[]>>> = {
  secrets: ['syntax'],
  transport: ['syntax'],
  report: ['syntax', 'transport'],
  expression: ['report'],
  vars: ['transport', 'report'],
  inventory: ['report'],
  modules: ['syntax', 'inventory', 'report'],
  library: ['inventory', 'report'],
  python: ['report'],
  playbook: ['transport', 'secrets', 'report'],
  schema: ['transport', 'report'],
  engine: ['report', 'library', 'schema'],
}

describe('architecture', () => {
  it('lists every part of runner/', () => {
    expect(layers.toSorted()).toEqual(readdirSync(runner).sort())
  })

  it.each(layers)('%s imports only lower layers and no role code', (folder) => {
    const allowed: readonly string[] = layers
      .slice(0, layers.indexOf(folder) + 1)
      .filter((part) => !forbidden[folder]?.includes(part))
    const violations = modules
      .filter((module) => folderOf(module.path) === folder)
      .flatMap((module) =>
        [...localImports(module), ...module.imports.filter((name) => /^tsplay/.test(name))]
          .filter((path) => !allowed.includes(folderOf(path)))
          .map((path) => `${module.path} → ${path}`),
      )
    expect(violations).toEqual([])
  })

  it('has no directory with more than 30 files', () => {
    const folders = ['runner', 'roles', 'playbooks', 'scripts', 'test']
      .flatMap((top) => readdirSync(join(root, top), { recursive: true, withFileTypes: true }))
      .filter((entry) => entry.isFile())
      .map((entry) => relative(root, entry.parentPath))
    const large = [...new Set(folders)].filter(
      (folder) => folders.filter((each) => each === folder).length > 30,
    )
    expect(large).toEqual([])
  })

  it('has no import cycle, type imports included', () => {
    const graph = new Map(modules.map((module) => [module.path, localImports(module)]))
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
    ['smol-toml', /^syntax\/toml\.ts$/],
    ['ejs', /^expression\/template\/tags\.ts$/],
    ['acorn', /^expression\//],
    ['listr2', /^report\/status-line\.ts$/],
    ['p-limit', /^limits\.ts$/],
    ['esbuild', /^library\/compile\.ts$/],
    ['@renovatebot/pep440', /^expression\/pep440\.ts$/],
    ['ipaddr.js', /^expression\/helpers\/addresses\.ts$/],
    ['tar', /^modules\/files\/archive\//],
    ['aws4', /^library\/packages\.ts$/],
    ['@peculiar/x509', /^library\/packages\.ts$/],
    ['diff', /^report\/format\.ts$/],
  ])('%s is imported only by its designated files', (name, place) => {
    const importers = modules.filter((module) =>
      module.imports.some((path) => path === name || path.startsWith(`${name}/`)),
    )
    expect(importers.length).toBeGreaterThan(0)
    expect(importers.map((module) => module.path).filter((path) => !place.test(path))).toEqual([])
  })

  it('asks for the language of a file in playbook/ and engine/ only to choose it, and otherwise for its dialect', () => {
    const askers = modules
      .map(({ path }) => path)
      .filter(
        (path) =>
          /^(?:playbook|engine)\//.test(path) && /\bisJinja\b/.test(readFileSync(join(runner, path), 'utf8')),
      )
    expect(askers.sort()).toEqual([
      'playbook/check/template.ts',
      'playbook/dialect.ts',
      'playbook/read/language.ts',
    ])
  })

  it('reads files for tasks only through disk.ts', () => {
    const reads =
      /\b(?:read(?:File|dir|link)|open(?:dir)?|l?stat|exists|access|realpath|createReadStream|copyFile|cp|glob)(?:Sync)?\b|^[^{]/
    const taskCodePattern = /^(?:modules|expression|engine|playbook|vars|syntax)\/|^glob/
    const paths = [
      ...modules.filter(({ path }) => taskCodePattern.test(path)).map(({ path }) => `runner/${path}`),
      ...readModules(join(root, 'roles')).map(({ path }) => `roles/${path}`),
    ]
    const direct = paths.filter((path) =>
      [
        ...readFileSync(join(root, path), 'utf8').matchAll(
          /^import (?!type)([^']*) from '(?:node:)?fs(?:\/promises)?'/gm,
        ),
      ].some(([, names]) => reads.test(names!)),
    )
    // The one exception checks whether a host path also exists on the controller, only to disable an optimization.
    expect(direct).toEqual(['runner/engine/task/files.ts'])
  })

  it('spawns processes only in the allowed files', () => {
    const spawningModules = modules.filter((module) =>
      module.imports.some((name) => /^node:(child_process|worker_threads)$/.test(name)),
    )
    const paths = spawningModules.map((module) => module.path).sort()
    expect(paths).toEqual([
      'app/options/vault-keys.ts',
      'app/shard-job/kubectl.ts',
      'cli/commands/vault-files.ts',
      'expression/jinja/library/dates/zone-name.ts',
      'expression/jinja/programs.ts',
      'inventory/program.ts',
      'python/find.ts',
      'python/process.ts',
      'secrets/sops.ts',
      'transport/session/bsd-tools.ts',
      'transport/session/local.ts',
      'transport/ssh/config/match-exec.ts',
      // Spawns tsplay itself, to keep connections open.
      'transport/ssh/keeper/start.ts',
      'transport/ssh/proxy-command.ts',
    ])
  })
})

/** Keywords and arguments whose whole value is an expression. */
const conditions = ['when', 'until', 'changed_when', 'failed_when', 'that']

/** Returns the source of each expression in a YAML file, from tags and from conditions. */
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
  const isPlainCall = (source: string) => /^\w+\(\{.*\}\)$/s.test(source) && !source.includes('=>')

  it('import only tsplay, Node.js and shipped roles', () => {
    const edges = readModules(join(root, 'roles')).flatMap(({ path, imports }) =>
      imports.map((name) => {
        if (/^(node:|tsplay(\/kit)?$)/.test(name)) return [folderOf(path), folderOf(path)]
        if (!name.startsWith('.')) return [folderOf(path), /^tsplay\/roles\/(\w+)\//.exec(name)?.[1]]
        // A relative path into another role would not exist in a copy.
        return [
          folderOf(path),
          folderOf(join(dirname(path), name)) === folderOf(path) ? folderOf(path) : undefined,
        ]
      }),
    )
    expect(edges.filter(([, to]) => to === undefined)).toEqual([])
  })

  it('have only one-line expressions, except for a call that passes values', () => {
    const files = ['roles', 'playbooks'].flatMap((folder) =>
      readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
        .filter((name) => name.endsWith('.yaml'))
        .map((name) => `${folder}/${name}`),
    )
    const long = files.flatMap((path) =>
      expressionsIn(readFileSync(join(root, path), 'utf8'))
        .filter(({ source }) => source.includes('\n') && !isPlainCall(source))
        .map(({ line }) => `${path}:${line}`),
    )
    expect(long).toEqual([])
  })
})
