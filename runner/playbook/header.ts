import type { Report } from '../errors.js'
import type { Span } from '../source.js'
import type { MappingNode, Node } from '../syntax/node.js'
import { asMapping, entryOf } from '../syntax/read.js'

/** The optional first entry of a playbook, which documents it and declares its options. */
export interface PlaybookHeader {
  /** The playbook's description. The first line is the summary. */
  readonly description: string
  /** The descriptions of the variables that users can set with `-e`, by name. */
  readonly options: ReadonlyMap<string, string>
  /** As a command, the playbook shows its plan with `--check`. With `ask`, it also shows it before a run, and asks. */
  readonly plan?: 'ask' | 'show' | undefined
  /** For each flag of the command, the option that it sets to true. */
  readonly flags?: ReadonlyMap<string, string>
  /** Whether the playbook can only be imported. */
  readonly isPart?: boolean
  /** For each variable, an expression for the list of values that it can have in the run. */
  readonly possibleValues?: ReadonlyMap<string, Node>
  /** The role functions that check the inventory before the run. */
  readonly checks?: ReadonlyMap<string, Span>
}

const fields = ['description', 'part', 'options', 'plan', 'flags', 'possible_values', 'checks']

/** Parses a playbook header. Returns undefined if the entry is a play or an import. */
export function readHeader(mapping: MappingNode, report: Report): PlaybookHeader | undefined {
  const part = entryOf(mapping, 'part')
  const description = (part ?? entryOf(mapping, 'description'))?.value
  if (!description || !mapping.entries.every(({ key }) => fields.includes(key))) return undefined
  const textOf = (node: Node, what: string): string => {
    if (node.kind === 'scalar' && typeof node.value === 'string') return node.value.trim()
    report({ code: 'structure', message: `${what} must be text`, span: node.span })
    return ''
  }
  const entriesOf = (key: string) => {
    const listed = entryOf(mapping, key)?.value
    return (listed && asMapping(listed, `'${key}'`, report)?.entries) ?? []
  }
  const checks = entryOf(mapping, 'checks')?.value
  const checkNames = checks?.kind === 'sequence' ? checks.items : checks ? [checks] : []
  const planNode = entryOf(mapping, 'plan')?.value
  const plan = (['ask', 'show'] as const).find(
    (each) => planNode?.kind === 'scalar' && planNode.value === each,
  )
  if (planNode && !plan)
    report({ code: 'structure', message: "'plan' must be ask or show", span: planNode.span })
  return {
    plan,
    flags: new Map(
      entriesOf('flags').map(({ key, value }) => [key, textOf(value, `the option of '${key}'`)]),
    ),
    checks: new Map(checkNames.map((node) => [textOf(node, 'the name of a check'), node.span])),
    description: textOf(description, part ? "'part'" : "'description'"),
    options: new Map(
      entriesOf('options').map(({ key, value }) => [key, textOf(value, `the description of '${key}'`)]),
    ),
    isPart: part !== undefined,
    possibleValues: new Map(entriesOf('possible_values').map(({ key, value }) => [key, value])),
  }
}
