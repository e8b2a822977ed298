import { toRegex } from '../values/regex.js'
import { toText } from '../values/text.js'
import { fail, type Mapping } from '../values/values.js'
import { flag } from './define.js'

export const iniOptions =
  'section file default type re case_sensitive allow_no_value allow_none interpolation'

/** A key without a value maps to null. */
type Section = Map<string, string | null>

const keyOf = (name: string, options: Mapping): string =>
  flag(options.case_sensitive) ? name : name.toLowerCase()

/** Implements `lookup('ini', 'key', section='s')`. With `type='properties'`, reads a file without sections. */
export function iniValues(text: string, key: string, options: Mapping): unknown[] {
  const { section = 'global', default: fallback = '', type = 'ini' } = options
  if (type !== 'ini' && type !== 'properties') fail('lookup: type must be ini or properties')
  const sections = readSections(type === 'ini' ? text : `[${toText(section)}]\n${text}`, options)
  const sectionValues =
    sections.get(toText(section)) ?? fail(`lookup: the file has no section ${toText(section)}`)
  const values = new Map([...(sections.get('DEFAULT') ?? []), ...sectionValues])
  const interpolate = (value: string, depth = 0): string =>
    value.replace(/%(?:%|\(([^)]+)\)s)/g, (_, name?: string) => {
      if (name === undefined) return '%'
      const inner = depth < 10 ? values.get(keyOf(name, options)) : undefined
      return interpolate(inner ?? fail(`lookup: %(${name})s has no value`), depth + 1)
    })
  const names = flag(options.re)
    ? [...values.keys()].filter((name) => toRegex(key, 'y').test(name))
    : [keyOf(key, options)]
  return names.flatMap((name) => {
    const value = values.get(name)
    if (typeof value !== 'string') return value === null ? [] : [fallback]
    return [flag(options.interpolation ?? true) ? interpolate(value) : value]
  })
}

/** Parses INI text as Python's configparser does: a line indented more than its key continues the value. */
function readSections(text: string, options: Mapping): Map<string, Section> {
  const sections = new Map<string, Section>()
  let section: Section = new Map()
  let last: { readonly key: string; readonly indent: number } | undefined
  for (const [index, written] of text.split(/\r\n?|\n/).entries()) {
    const line = written.trim()
    if (line === '' || /^[#;]/.test(line)) continue
    const indent = written.search(/\S/)
    const header = /^\[([^\]]+)\]/.exec(line)?.[1]
    if (last && indent > last.indent) section.set(last.key, `${section.get(last.key) ?? ''}\n${line}`)
    else if (header !== undefined) {
      section = sections.get(header) ?? new Map()
      sections.set(header, section)
      last = undefined
    } else {
      const [name, value] = line.split(/[=:](.*)/s)
      last = { key: keyOf(name!.trim(), options), indent }
      if (section.has(last.key)) fail(`lookup: the key ${last.key} occurs twice in its section`)
      if (value === undefined && !flag(options.allow_no_value ?? options.allow_none))
        fail(`lookup: line ${index + 1} has no value: set allow_no_value=true`)
      section.set(last.key, value?.trim() ?? null)
    }
  }
  return sections
}
