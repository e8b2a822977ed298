import { createHash } from 'node:crypto'
import type { SourceFile } from '../source.js'
import type { Node, ScalarNode } from './node.js'
import { shippedYaml } from './shipped-yaml.js'

/** A node without its file. A scalar has no value if that is its source text, and a key has none if it is plain. */
type Packed =
  | readonly [kind: 'mapping', start: number, end: number, entries: readonly PackedEntry[]]
  | readonly [kind: 'sequence', start: number, end: number, items: readonly Packed[]]
  | readonly [style: ScalarNode['style'], start: number, end: number, value?: ScalarNode['value']]

type PackedEntry = readonly [start: number, end: number, value: Packed, key?: string]

export const digestOfText = (text: string): string => createHash('sha256').update(text).digest('base64')

const isShippedFile = ({ path }: SourceFile): boolean =>
  path.startsWith(`${shippedYaml.root}roles/`) || path.startsWith(`${shippedYaml.root}playbooks/`)

/** Returns the nodes of a shipped file as the build has parsed them, unless the file was edited since then. */
export function findShippedYaml(file: SourceFile): Node | undefined {
  const packed = isShippedFile(file) ? shippedYaml.find?.(digestOfText(file.text)) : undefined
  return packed === undefined ? undefined : unpackYaml(packed, file)
}

/** Serializes nodes. It loses tags and numbers that JSON lacks, so compare the result of `unpackYaml` with the original. */
export const packYaml = (node: Node): string => JSON.stringify(pack(node))

export const unpackYaml = (packed: string, file: SourceFile): Node =>
  unpack(JSON.parse(packed) as Packed, file)

function pack(node: Node): Packed {
  const { file, start, end } = node.span
  if (node.kind === 'sequence') return [node.kind, start, end, node.items.map(pack)]
  if (node.kind === 'scalar')
    return node.value === node.raw ? [node.style, start, end] : [node.style, start, end, node.value]
  const entries = node.entries.map(({ key, keySpan, value }): PackedEntry => {
    const entry = [keySpan.start, keySpan.end, pack(value)] as const
    return key === file.text.slice(keySpan.start, keySpan.end) ? entry : [...entry, key]
  })
  return [node.kind, start, end, entries]
}

function unpack(packed: Packed, file: SourceFile): Node {
  const span = { file, start: packed[1], end: packed[2] }
  if (packed[0] === 'sequence')
    return { kind: 'sequence', items: packed[3].map((item) => unpack(item, file)), span }
  if (packed[0] === 'mapping') {
    const entries = packed[3].map(([start, end, value, key]) => ({
      key: key ?? file.text.slice(start, end),
      keySpan: { file, start, end },
      value: unpack(value, file),
    }))
    return { kind: 'mapping', entries, span }
  }
  const raw = file.text.slice(span.start, span.end)
  return { kind: 'scalar', value: packed[3] === undefined ? raw : packed[3], style: packed[0], raw, span }
}
