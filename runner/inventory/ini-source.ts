import { didYouMean, type Report } from '../errors.js'
import { constant } from '../expression/index.js'
import type { SourceFile, Span } from '../source.js'
import type { MappingEntry, MappingNode, Node } from '../syntax/node.js'
import { readShellWords, type ShellWord, WordsError } from '../transport/shell-words.js'
import { variablesFromNode } from '../vars/variables.js'
import { addChild, addHost, type Draft, groupOf } from './builder.js'
import { groupNameProblem, readPriority, warnOfGroupName } from './group-names.js'
import { readHostKey } from './host-key.js'
import { pythonLiteral } from './python-literal.js'
import { RangeSyntaxError } from './ranges.js'

type SectionKind = 'hosts' | 'children' | 'vars'

interface Section {
  readonly group: string
  readonly kind: SectionKind
}

/** A group that was referenced before a section declared it. */
interface PendingGroup {
  readonly span: Span
  readonly message: string
  /** The groups that list this group as a child. They are linked when it is declared, which determines the child order. */
  readonly parents: string[]
}

interface IniContext {
  readonly file: SourceFile
  readonly draft: Draft
  readonly report: Report
  /** The groups declared by `[g]` or `[g:children]`, or by an earlier source. */
  readonly declared: Set<string>
  readonly pending: Map<string, PendingGroup>
}

const sectionPattern = /^\[([^:\]\s]+)(?::(\w+))?\]\s*(?:#.*)?$/

/**
 * Parses an inventory in Ansible's INI format into the draft. `[g]` lists hosts, `[g:children]` groups and `[g:vars]` variables.
 * Lines before the first section are ungrouped hosts. Values are Python literals or plain strings.
 */
export function readIniInventory(file: SourceFile, draft: Draft, report: Report): void {
  const ini: IniContext = { file, draft, report, declared: new Set(draft.groups.keys()), pending: new Map() }
  ini.declared.add('all').add('ungrouped')
  let section: Section | undefined = { group: 'ungrouped', kind: 'hosts' }
  let offset = 0
  for (const line of file.text.split('\n')) {
    const start = offset + (line.length - line.trimStart().length)
    const text = line.trim()
    const span: Span = { file, start, end: start + Math.max(1, text.length) }
    offset += line.length + 1
    if (text === '' || text.startsWith('#') || text.startsWith(';')) continue
    if (sectionPattern.test(text)) section = readSection(text, span, ini)
    else if (text.startsWith('[') && text.endsWith(']'))
      report({
        code: 'inventory',
        message: 'this is not a section',
        span,
        hint: 'write [group], without spaces',
      })
    else if (section) readLine(text, span, section, ini)
  }
  for (const [name, { span, message }] of ini.pending) reportPending(name, span, message, ini)
}

function reportPending(name: string, span: Span, message: string, { declared, report }: IniContext): void {
  const suggestion = didYouMean(name, declared)
  const hint = suggestion ? `did you mean ${suggestion}?` : `declare it: [${name}]`
  report({ code: 'inventory', message, span, hint })
}

function readSection(text: string, span: Span, ini: IniContext): Section | undefined {
  const [, group = '', kind = 'hosts'] = sectionPattern.exec(text) ?? []
  const problem = groupNameProblem(group)
  if (problem) {
    ini.report({ code: 'inventory', message: problem, span })
    return undefined
  }
  if (kind !== 'hosts' && kind !== 'children' && kind !== 'vars') {
    const suggestion = didYouMean(kind, ['hosts', 'children', 'vars'])
    const hint = suggestion
      ? `did you mean ${suggestion}?`
      : 'sections are [group], [group:children] and [group:vars]'
    ini.report({ code: 'inventory', message: `unknown kind of section: ${kind}`, span, hint })
    return undefined
  }
  if (kind !== 'vars') {
    ini.declared.add(group)
    for (const parent of ini.pending.get(group)?.parents ?? []) addChild(ini.draft, parent, group, span)
    ini.pending.delete(group)
    warnOfGroupName(group, span, ini.report)
  } else if (!ini.declared.has(group) && !ini.pending.has(group))
    ini.pending.set(group, { span, message: `variables of ${group}, which is not a group`, parents: [] })
  groupOf(ini.draft, group, span)
  return { group, kind }
}

function readLine(text: string, span: Span, { group, kind }: Section, ini: IniContext): void {
  if (kind === 'hosts') readHosts(group, text, span, ini)
  else if (kind === 'vars') readVariable(group, text, span, ini)
  else readChild(group, text, span, ini)
}

function readChild(group: string, text: string, span: Span, ini: IniContext): void {
  const [, name = ''] = /^([^:\]\s]+)\s*(?:#.*)?$/.exec(text) ?? []
  const problem = name === '' ? 'expected the name of a group' : groupNameProblem(name)
  if (problem) {
    ini.report({ code: 'inventory', message: problem, span })
    return
  }
  if (ini.declared.has(name)) {
    addChild(ini.draft, group, name, span)
    return
  }
  const message = `${group} has a child ${name}, which is not a group`
  const parents = [...(ini.pending.get(name)?.parents ?? []), group]
  ini.pending.set(name, { span, message, parents })
}

function readVariable(group: string, text: string, span: Span, { draft, report }: IniContext): void {
  const at = text.indexOf('=')
  if (at < 0) {
    report({ code: 'inventory', message: 'expected key=value', span })
    return
  }
  const value = text.slice(at + 1).trim()
  const valueStart = span.start + text.length - text.slice(at + 1).trimStart().length
  const spanAt = (start: number, length: number): Span => ({
    file: span.file,
    start,
    end: start + Math.max(1, length),
  })
  const entry = entryOf(
    text.slice(0, at).trim(),
    value,
    spanAt(span.start, at),
    spanAt(Math.min(valueStart, span.end - 1), value.length),
  )
  const { vars } = groupOf(draft, group)
  if (entry.key === 'ansible_group_priority') {
    const target = groupOf(draft, group)
    target.priority = readPriority(pythonLiteral(value), entry.value.span, report) ?? target.priority
    return
  }
  const layer = 'inventory-group-vars'
  for (const [key, variable] of variablesFromNode(mappingOf([entry], span), layer, report, {
    jinja: 'inventory',
    note: group,
  }))
    vars.set(key, variable)
}

/** Splits a host line like shlex, as Ansible does. Returns an error message if the line is malformed. */
function wordsOf(text: string): ShellWord[] | string {
  try {
    return readShellWords(text, { comments: true })
  } catch (error) {
    if (error instanceof WordsError) return error.message
    throw error
  }
}

function readHosts(group: string, text: string, span: Span, ini: IniContext): undefined {
  const fail = (message: string, hint?: string): undefined => {
    ini.report({ code: 'inventory', message, span, hint })
  }
  const words = wordsOf(text)
  if (typeof words === 'string') return fail(words)
  const [key, ...pairs] = words
  if (!key) return undefined
  if (key.text === '---')
    return fail('the file begins with ---, as YAML files do', 'if it is YAML, rename it to .yaml')
  const entries = pairs.flatMap((word) => pairOf(word, span, ini.report) ?? [])
  try {
    const { names, port } = readHostKey(key.text, ini.draft.ranges)
    for (const name of names) setHost(group, name, port, mappingOf(entries, span), span, ini)
    if (names.length === 0)
      ini.report({ code: 'inventory', message: `${key.text} matches no host`, span, severity: 'warning' })
  } catch (error) {
    if (!(error instanceof RangeSyntaxError)) throw error
    fail(error.message)
  }
  return undefined
}

function setHost(
  group: string,
  name: string,
  port: number | undefined,
  body: MappingNode,
  span: Span,
  { draft, report }: IniContext,
): void {
  const layer = 'inventory-host-vars'
  const { vars } = addHost(draft, group, name)
  if (port !== undefined)
    vars.set('ansible_port', { value: constant(port, span), origin: { layer, span, note: name } })
  for (const [key, variable] of variablesFromNode(body, layer, report, { jinja: 'inventory', note: name }))
    vars.set(key, variable)
}

function pairOf(word: ShellWord, line: Span, report: Report): MappingEntry | undefined {
  const span: Span = { file: line.file, start: line.start + word.start, end: line.start + word.end }
  const at = word.text.indexOf('=')
  if (at > 0) return entryOf(word.text.slice(0, at), word.text.slice(at + 1), span, span)
  const hint = 'a value with spaces needs quotes: key="a b"'
  report({ code: 'inventory', message: 'this is not key=value', span, hint })
  return undefined
}

function mappingOf(entries: readonly MappingEntry[], span: Span): MappingNode {
  return { kind: 'mapping', entries, span }
}

function entryOf(key: string, text: string, keySpan: Span, span: Span): MappingEntry {
  return { key, keySpan, value: nodeOf(pythonLiteral(text), span) }
}

function nodeOf(value: unknown, span: Span): Node {
  if (Array.isArray(value)) return { kind: 'sequence', items: value.map((item) => nodeOf(item, span)), span }
  if (typeof value === 'object' && value !== null)
    return mappingOf(
      Object.entries(value).map(([key, inner]) => ({ key, keySpan: span, value: nodeOf(inner, span) })),
      span,
    )
  const scalar = value as string | number | boolean | null
  return { kind: 'scalar', value: scalar, style: 'quoted', raw: String(scalar), span }
}
