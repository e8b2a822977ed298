import { readdirSync, readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { position, type SourceFile, type Span } from '../../runner/source.js'
import type { MappingEntry, Node } from '../../runner/syntax/node.js'
import { parseYaml } from '../../runner/syntax/yaml.js'

export const root = resolve(import.meta.dirname, '../..')

/** The files of roles and playbooks, with paths from the root of the repository. */
export type Sources = readonly SourceFile[]

export interface Problem {
  /** `FILE:LINE` */
  readonly at: string
  readonly message: string
}

export function readSources(): Sources {
  return ['roles', 'playbooks']
    .flatMap((top) =>
      readdirSync(`${root}/${top}`, { recursive: true, encoding: 'utf8' }).map((name) => `${top}/${name}`),
    )
    .filter((path) => /\.(yaml|ts|ejs)$/.test(path))
    .sort()
    .map((path) => ({ path, text: readFileSync(`${root}/${path}`, 'utf8') }))
}

/** Returns the role of a path. All playbooks together count as the role `playbooks`. */
export const roleOf = (path: string): string => /^roles\/(\w+)/.exec(path)?.[1] ?? 'playbooks'

export const interfaceOf = (role: string): string =>
  role === 'playbooks' ? 'playbooks/parts/interface.ts' : `roles/${role}/interface.ts`

export const placeOf = ({ file, start }: Pick<Span, 'file' | 'start'>): string =>
  `${file.path}:${position({ file, start, end: start }).line}`

/** Caches a function of a file. */
export function oncePerFile<T>(read: (file: SourceFile) => T): (file: SourceFile) => T {
  const results = new WeakMap<SourceFile, T>()
  return (file) => {
    if (!results.has(file)) results.set(file, read(file))
    return results.get(file)!
  }
}

export const yamlOf = oncePerFile((file) =>
  parseYaml(file, ({ message }) => {
    throw new Error(`${file.path}: ${message}`)
  }),
)

export const entriesOf = (node: Node | undefined): readonly MappingEntry[] =>
  node?.kind === 'mapping' ? node.entries : []

/** Returns the items of a list. Any other value is a list of one item. */
export const itemsOf = (node: Node | undefined): readonly Node[] =>
  node === undefined ? [] : node.kind === 'sequence' ? node.items : [node]

export const child = (node: Node | undefined, ...keys: string[]): Node | undefined =>
  keys.reduce((parent, key) => entriesOf(parent).find((entry) => entry.key === key)?.value, node)

export const textOf = (node: Node | undefined): string | undefined =>
  node?.kind === 'scalar' ? String(node.value) : undefined

export const taskLists = [
  'pre_tasks',
  'roles',
  'tasks',
  'post_tasks',
  'handlers',
  'block',
  'rescue',
  'always',
]

/** Returns the plays, role entries, blocks and tasks of a file, at any depth. */
export function stepsOf(file: SourceFile): Node[] {
  const walk = (list: Node | undefined): Node[] =>
    itemsOf(list).flatMap((step) => [step, ...taskLists.flatMap((key) => walk(child(step, key)))])
  if (/^roles\/\w+\/meta\/main\.yaml$/.test(file.path)) return walk(child(yamlOf(file), 'dependencies'))
  return /^(roles\/\w+\/)?(playbooks|tasks|handlers)\/.*\.yaml$/.test(file.path) ? walk(yamlOf(file)) : []
}
