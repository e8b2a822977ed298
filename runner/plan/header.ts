import type { Report } from '../errors.js'
import type { MappingNode, Node } from '../syntax/node.js'
import { asMapping, entryOf } from '../syntax/read.js'

/** The optional first entry of a playbook, which documents it and declares its options. */
export interface PlaybookHeader {
  /** The playbook's description. The first line is the summary. */
  readonly description: string
  /** The descriptions of the variables that users can set with `-e`, by name. */
  readonly options: ReadonlyMap<string, string>
}

const fields = ['description', 'options']

/** Parses a playbook header. Returns undefined if the entry is a play or an import. */
export function readHeader(mapping: MappingNode, report: Report): PlaybookHeader | undefined {
  const description = entryOf(mapping, 'description')?.value
  if (!description || !mapping.entries.every(({ key }) => fields.includes(key))) return undefined
  const textOf = (node: Node, what: string): string => {
    if (node.kind === 'scalar' && typeof node.value === 'string') return node.value.trim()
    report({ code: 'structure', message: `${what} must be text`, span: node.span })
    return ''
  }
  const listed = entryOf(mapping, 'options')?.value
  const entries = (listed && asMapping(listed, "'options'", report)?.entries) ?? []
  return {
    description: textOf(description, "'description'"),
    options: new Map(entries.map(({ key, value }) => [key, textOf(value, `the description of '${key}'`)])),
  }
}
