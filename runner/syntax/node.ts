import type { Span } from '../source.js'

/** A scalar, typed by PyYAML's variant of YAML 1.1: `yes` is true, `0644` is octal and `y` is a string. */
export interface ScalarNode {
  readonly kind: 'scalar'
  readonly value: string | number | boolean | null
  /** Only `plain` scalars have their type inferred. */
  readonly style: 'plain' | 'quoted' | 'block'
  /** The undecoded source text, for quoting in hints. */
  readonly raw: string
  readonly span: Span
  /** Ansible's tags: `!vault` marks encrypted text, and `!unsafe` marks text that is never a template. */
  readonly mark?: 'vault' | 'unsafe'
}

export interface SequenceNode {
  readonly kind: 'sequence'
  readonly items: readonly Node[]
  readonly span: Span
}

export interface MappingEntry {
  readonly key: string
  readonly keySpan: Span
  readonly value: Node
}

export interface MappingNode {
  readonly kind: 'mapping'
  readonly entries: readonly MappingEntry[]
  readonly span: Span
}

/** A YAML value with its source location. */
export type Node = ScalarNode | SequenceNode | MappingNode
