import type { Report } from '../errors.js'
import { versionKey } from '../library/copies.js'
import type { Span } from '../source.js'
import type { Files } from '../syntax/files.js'
import type { MappingNode, Node } from '../syntax/node.js'
import { asMapping, entryOf, toPlain } from '../syntax/read.js'
import { type PlaybookOption, readOption } from './header-options.js'

/** The optional first entry of a playbook, which documents it and declares its options. */
export interface PlaybookHeader {
  /** The playbook's description. The first line is the summary. */
  readonly description: string
  /** The variables that users can set on the command line, by name. */
  readonly options: ReadonlyMap<string, PlaybookOption>
  /** As a command, the playbook shows its plan with `--check`. With `ask`, it also shows it before a run, and asks; with `confirm`, for a name. */
  readonly plan?: 'ask' | 'confirm' | 'show' | undefined
  /** Whether the playbook writes the inventory's settings to the hosts. Checks are stricter then. */
  readonly configures?: boolean
  /** The version of tsplay that has shipped the playbook, or its original. */
  readonly version?: string | undefined
  /** Whether the command prints only the summary `Result`. */
  readonly hasResult?: boolean
  /** The heading of the command in the help, and its position among all commands. */
  readonly listed?: { readonly under: string; readonly at: number } | undefined
  /** Command lines for the help. */
  readonly examples?: readonly string[]
  /** Whether the playbook can only be imported. */
  readonly isPart?: boolean
  /** Its plays run only in the passes with this name. */
  readonly pass?: string | undefined
  /** For each variable, an expression for the list of values that it can have in the run. */
  readonly possibleValues?: ReadonlyMap<string, Node>
  /** The role functions that check the inventory before the run. */
  readonly checks?: ReadonlyMap<string, Span>
}

const fields = [
  'description',
  'part',
  'pass',
  'options',
  'plan',
  'configures',
  'result',
  'listed',
  'examples',
  'possible_values',
  'checks',
  versionKey,
]

/** Parses a playbook header. Returns undefined if the entry is a play or an import. */
export function readHeader(mapping: MappingNode, files: Files, report: Report): PlaybookHeader | undefined {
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
  const itemsOf = (key: string): readonly Node[] => {
    const node = entryOf(mapping, key)?.value
    return node?.kind === 'sequence' ? node.items : node ? [node] : []
  }
  const planNode = entryOf(mapping, 'plan')?.value
  const plan = (['ask', 'confirm', 'show'] as const).find(
    (each) => planNode?.kind === 'scalar' && planNode.value === each,
  )
  if (planNode && !plan)
    report({ code: 'structure', message: "'plan' must be ask, confirm or show", span: planNode.span })
  return {
    plan,
    configures: itemsOf('configures').some((node) => toPlain(node) === true),
    version: itemsOf(versionKey).map((node) => String(toPlain(node)))[0],
    hasResult: itemsOf('result').some((node) => toPlain(node) === true),
    listed: entriesOf('listed').map(({ key, value }) => ({ under: key, at: Number(toPlain(value)) }))[0],
    examples: itemsOf('examples').map((node) => textOf(node, 'an example')),
    checks: new Map(itemsOf('checks').map((node) => [textOf(node, 'the name of a check'), node.span])),
    description: textOf(description, part ? "'part'" : "'description'"),
    options: new Map(entriesOf('options').map((entry) => [entry.key, readOption(entry, files, report)])),
    isPart: part !== undefined,
    pass: itemsOf('pass').map((node) => textOf(node, "'pass'"))[0],
    possibleValues: new Map(entriesOf('possible_values').map(({ key, value }) => [key, value])),
  }
}
