import { posix } from 'node:path'
import { z } from 'zod'
import type { AnyModule, ProbeHost } from './module.js'
import { bool, isPathSchema } from './schema.js'
import { shellScript } from './script.js'
import { joinExpandedWords } from './shell-words.js'

type Values = Readonly<Record<string, unknown>>
type WithPaths = Pick<AnyModule, 'args' | 'sourceOnHost' | 'pathKeywords'>

/** How an argument is resolved. `path` and `list` become absolute. `text` stays relative, for the module to resolve. */
type Kind = 'path' | 'list' | 'text'

const variable = /\$(?:[A-Za-z_]\w*|\{[A-Za-z_]\w*\})/
const isUrl = (value: string): boolean => /^[a-z][\w+.-]*:\/\//i.test(value)
const isRelative = (value: string): boolean => !/^(?:\/|~[\w.-]*(?:\/|$)|$)/.test(value)

const expandScript = shellScript(
  'expand-paths',
  'probe',
  ['tsplay_words'],
  `pwd -P || exit 1
printf '\\000'
eval "set -- $tsplay_words"
printf '%s\\000' "$@"`,
)

/**
 * Resolves path arguments as Ansible does. `$NAME` is expanded from the host's environment if it is set, and relative paths are
 * resolved against `chdir` or the working directory. The host is queried only if a path needs it.
 */
export async function withHostPaths(module: WithPaths, args: unknown, host: ProbeHost): Promise<unknown> {
  const toExpand: string[] = []
  mapPaths(module, args, (value, kind) => {
    if (variable.test(value) || (kind !== 'text' && isRelative(value))) toExpand.push(value)
    return value
  })
  if (toExpand.length === 0) return mapPaths(module, args, (value) => value)
  const { stdout } = await host.query(expandScript({ tsplay_words: joinExpandedWords(toExpand) }))
  const [printed = '', ...expanded] = stdout.toString('utf8').split('\0')
  const expand = (value: string): string => expanded[toExpand.indexOf(value)] ?? value
  const { chdir } = args as Values
  const cwd = printed.slice(0, -1)
  const baseDirectory = typeof chdir === 'string' && chdir !== '' ? resolveAgainst(cwd, expand(chdir)) : cwd
  return mapPaths(module, args, (value, kind, name) =>
    kind === 'text' ? expand(value) : resolveAgainst(name === 'chdir' ? cwd : baseDirectory, expand(value)),
  )
}

/** Resolves relative paths against a placeholder directory, so that arguments can be validated before the run. */
export function withSamplePaths(module: WithPaths, args: Values): Values {
  return mapPaths(module, args, (value, kind) =>
    kind === 'text' ? value : resolveAgainst('/a/b/c', value),
  ) as Values
}

/** Joins a directory and a relative path. Resolves only leading dots, because `..` after a symlink is not the lexical parent. */
function resolveAgainst(directory: string, path: string): string {
  if (!isRelative(path)) return path
  const [dots] = /^(?:\.\.?(?:\/+|$))*/.exec(path)!
  const start = dots === '' ? directory : posix.join(directory, dots)
  return dots === path ? start : `${start.replace(/\/$/, '')}/${path.slice(dots.length)}`
}

/** Maps the path arguments. Returns the same object if none changes, as untemplated arguments are validated only once. */
function mapPaths(
  module: WithPaths,
  args: unknown,
  change: (value: string, kind: Kind, name: string) => string,
): unknown {
  if (typeof args !== 'object' || args === null) return args
  let result = args as Values
  const kinds = kindsOf(module.args)
  for (const [name, given] of Object.entries(result)) {
    const kind = kinds.get(name) ?? (name === 'src' ? module.sourceOnHost?.(args as Values) : undefined)
    if (kind === undefined || module.pathKeywords?.includes(given as string)) continue
    const isJoined = kind === 'list' && typeof given === 'string' && given.includes(',')
    const parts: unknown[] = isJoined ? given.split(',').map((part) => part.trim()) : [given].flat()
    const changed = parts.map((part) =>
      typeof part === 'string' && !isUrl(part) && !part.includes('\0') ? change(part, kind, name) : part,
    )
    if (isJoined || changed.some((part, at) => part !== parts[at]))
      result = { ...result, [name]: isJoined || Array.isArray(given) ? changed : changed[0] }
  }
  return result
}

/** Implements `sourceOnHost` for modules with `remote_src`. */
export const ifRemote = (remote_src: unknown): 'path' | undefined =>
  bool.safeParse(remote_src).data ? 'path' : undefined

const kindCache = new WeakMap<z.ZodType, ReadonlyMap<string, Kind>>()

function kindsOf(schema: z.ZodType): ReadonlyMap<string, Kind> {
  const found = kindCache.get(schema)
  if (found) return found
  let object = schema
  while (object instanceof z.ZodPipe) object = object.def.in as z.ZodType
  const kinds = new Map<string, Kind>()
  for (const [name, field] of Object.entries(object instanceof z.ZodObject ? object.shape : {})) {
    const kind = kindOf(field) ?? (name === 'creates' || name === 'removes' ? 'text' : undefined)
    if (kind) kinds.set(name, kind)
  }
  kindCache.set(schema, kinds)
  return kinds
}

function kindOf(schema: z.core.$ZodType): Kind | undefined {
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodDefault) return kindOf(schema.def.innerType)
  if (schema instanceof z.ZodPipe) return kindOf(schema.def.in)
  if (schema instanceof z.ZodArray) return kindOf(schema.def.element) && 'list'
  if (schema instanceof z.ZodUnion) return schema.def.options.map(kindOf).find(Boolean)
  return isPathSchema(schema) ? 'path' : undefined
}
