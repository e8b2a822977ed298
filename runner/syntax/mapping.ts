import type { Report } from '../errors.js'
import { formatPosition, isVariableFile } from '../source.js'
import type { MappingEntry, Node } from './node.js'

const textOf = ({ span }: Node): string => span.file.text.slice(span.start, span.end).trim()

/**
 * Deduplicates the entries of a mapping and reports each duplicate key. In an inventory, a variable file or a Jinja file, a
 * duplicate is only a warning and the last value wins, as in Ansible. So is a repetition of the same scalar in a file that may be Ansible's.
 * A variable that is repeated with the same text loses nothing, and is not reported.
 */
export function dedupeEntries(entries: readonly MappingEntry[], report: Report): readonly MappingEntry[] {
  const seen = new Map<string, MappingEntry>()
  for (const entry of entries) {
    const { key, keySpan } = entry
    const first = seen.get(key)
    seen.set(key, entry)
    if (first && !(isVariableFile(keySpan.file) && textOf(first.value) === textOf(entry.value))) {
      const isRepetition =
        first.value.kind === 'scalar' &&
        entry.value.kind === 'scalar' &&
        first.value.value === entry.value.value
      const isWarning =
        (isRepetition && !isJavaScript(keySpan.file.text)) ||
        isVariableFile(keySpan.file) ||
        looksLikeAnsible(keySpan.file.text)
      const message = `the key ${JSON.stringify(key)} occurs twice in this mapping`
      const firstLocation = `the first is at ${formatPosition(first.keySpan)}`
      report({
        code: isWarning ? 'duplicate-key' : 'yaml',
        message,
        span: keySpan,
        hint: isWarning ? `${firstLocation}; the last value is used` : firstLocation,
        ...(isWarning && { severity: 'warning' }),
      })
    }
  }
  return seen.size === entries.length ? entries : [...seen.values()]
}

/**
 * Applies YAML merge keys (`<<`) like PyYAML's `flatten_mapping`. Merged entries come first, but the mapping's own keys
 * override them. Among several merged mappings, the first one wins.
 */
export function mergeEntries(
  explicit: readonly MappingEntry[],
  merges: readonly MappingEntry[],
  report: Report,
): readonly MappingEntry[] {
  if (merges.length === 0) return explicit
  const merged = new Map<string, MappingEntry>()
  for (const { value } of merges)
    for (const source of mergeSources(value, report).reverse())
      for (const entry of source) merged.set(entry.key, entry)
  for (const entry of explicit) merged.set(entry.key, entry)
  return [...merged.values()]
}

function mergeSources(node: Node, report: Report): (readonly MappingEntry[])[] {
  if (node.kind === 'mapping') return [node.entries]
  if (node.kind === 'sequence') return node.items.flatMap((item) => mergeSources(item, report))
  report({
    code: 'yaml',
    message: '<< can only merge mappings',
    span: node.span,
    hint: 'use an anchor: <<: *anchor',
  })
  return []
}

/** Guesses from the text whether a file is Ansible's, because parsing happens before its language is detected. */
const looksLikeAnsible = (text: string): boolean =>
  /^# tsplay: jinja\s*$/m.test(text) || (!text.includes('<%') && /\{\{|\bansible\.builtin\./.test(text))

const isJavaScript = (text: string): boolean => /<%|^# tsplay: javascript/m.test(text)
