import { type Alias, isAlias, isMap, isScalar, type ParsedNode, type Scalar, type YAMLMap } from 'yaml'
import { isMapping, maxDepth } from '../json.js'
import { maxNodes } from './documents.js'

/** Returns the value of a scalar that is plain or has a tag, such as `tag:yaml.org,2002:int`. An error that it throws gets the scalar's place. */
export type ScalarResolver = (text: string, tag: string | undefined, isKey: boolean) => unknown

/** A scalar, with its offsets in the text. */
export interface WrittenScalar {
  readonly value: string
  readonly start: number
  readonly end: number
  readonly isKey: boolean
  readonly isInBrackets: boolean
}

export interface Restrictions {
  /** The allowed tags of scalars. Default: all, on any node. */
  readonly tags?: readonly string[] | undefined
  /** Returns why a scalar is refused. */
  readonly problemOf?: (scalar: WrittenScalar) => string | undefined
}

interface DataRules extends Restrictions {
  readonly resolve: ScalarResolver
  /** Throws an error at an offset in the text. */
  readonly refuse: (offset: number, message: string) => never
}

interface Anchored {
  readonly value: unknown
  /** The number of its values, with those of its aliases. */
  readonly size: number
}

const isMergeKey = (key: ParsedNode): boolean =>
  isScalar(key) && key.source === '<<' && (key.tag ? key.tag.endsWith(':merge') : key.type === 'PLAIN')

/** Converts a document to data as Go's parser does: a later key or `<<` overrides an earlier one. No error quotes the text. */
export function dataOf(root: ParsedNode | null, { resolve, tags, problemOf, refuse }: DataRules): unknown {
  const anchors = new Map<string, Anchored>()
  let written = 0
  let expanded = 0
  let bracketsEnd = 0

  function alias({ source, range }: Alias.Parsed): unknown {
    const { value, size } =
      anchors.get(source) ?? refuse(range[0], 'this alias has no anchor: quote a value that begins with *')
    expanded += size
    return expanded > maxNodes ? refuse(range[0], `aliases add up to more than ${maxNodes} values`) : value
  }

  function scalar({ source, tag, type, range }: Scalar.Parsed, isKey: boolean): unknown {
    const [start, end] = range
    const problem = problemOf?.({ value: source, start, end, isKey, isInBrackets: start < bracketsEnd })
    if (problem) refuse(start, problem)
    try {
      return type === 'PLAIN' || tag ? resolve(source, tag, isKey) : source
    } catch (error) {
      return refuse(range[0], (error as Error).message)
    }
  }

  function entries({ key, value }: YAMLMap.Parsed['items'][number], depth: number): [string, unknown][] {
    if (isMergeKey(key)) {
      const merged = [convert(value, depth)].flat()
      if (!merged.every(isMapping)) return refuse(key.range[0], '<< takes a mapping, or a list of mappings')
      return merged.toReversed().flatMap(Object.entries)
    }
    const name = convert(key, depth, true)
    if (typeof name === 'object' && name !== null)
      refuse(
        key.range[0],
        'a key must be text: quote a value that begins with {{. This file is not a template',
      )
    return [[String(name ?? ''), value ? convert(value, depth) : null]]
  }

  function content(node: Exclude<ParsedNode, Alias.Parsed>, depth: number, isKey: boolean): unknown {
    if (isScalar(node)) return scalar(node, isKey)
    if (depth >= maxDepth) refuse(node.range[0], `nested deeper than ${maxDepth} levels`)
    if (node.flow) bracketsEnd = Math.max(bracketsEnd, node.range[1])
    if (isMap(node)) return Object.fromEntries(node.items.flatMap((pair) => entries(pair, depth + 1)))
    return node.items.map((item) => convert(item, depth + 1))
  }

  function convert(node: ParsedNode | null, depth: number, isKey = false): unknown {
    if (!node) return null
    if (isAlias(node)) return alias(node)
    const { tag, anchor, range } = node
    if (tag && tags && !(isScalar(node) ? tags.includes(tag) : /:(map|seq)$/.test(tag)))
      refuse(range[0], 'this value has an unknown tag: remove it, or quote a value that begins with !')
    const before = written++ + expanded
    if (anchor) anchors.delete(anchor)
    const value = content(node, depth, isKey)
    if (anchor) anchors.set(anchor, { value, size: written + expanded - before })
    return value
  }

  return convert(root, 0)
}
