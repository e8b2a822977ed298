import { isAnsibleTask } from '../../kit/ansible-task.js'
/** The desired state of an INI option or section. */
export interface IniSpec {
  readonly section?: string | undefined
  readonly option?: string | undefined
  /** The option's values. If empty, the option has no value; with `state: absent`, any value is removed. */
  readonly values: readonly string[]
  readonly exclusive: boolean
  readonly state: 'present' | 'absent'
  readonly modify_inactive_option: boolean
  readonly no_extra_spaces: boolean
  readonly ignore_spaces: boolean
  readonly allow_no_value?: boolean
}

const header = /^\s*\[([^\]]*)\]/

/** Sets or removes the option or section by the rules of community.general.ini_file, and returns the new lines. */
export function editIni(spec: IniSpec, before: readonly string[]): readonly string[] {
  const { section, option, state } = spec
  // Ansible begins a new file with an empty line.
  const lines = before.length === 0 && state === 'present' ? [''] : before
  const start =
    section === undefined ? 0 : lines.findIndex((line) => header.exec(line)?.[1]?.trim() === section)
  if (start < 0) return state === 'absent' ? lines : [...lines, `[${section}]`, ...newLines(spec)]
  const first = section === undefined ? 0 : start + 1
  const next = lines.findIndex((line, at) => at >= first && header.test(line))
  const stop = next < 0 ? lines.length : next
  if (option === undefined) return state === 'absent' ? lines.toSpliced(start, stop - start) : lines
  const body = lines.slice(first, stop)
  const after = state === 'absent' ? withoutOption(spec, option, body) : withOption(spec, option, body)
  return [...lines.slice(0, first), ...after, ...lines.slice(stop)]
}

/** Returns the value that a line assigns to the option, null if it has no value, or undefined for any other line. */
function settingOf(line: string, option: string): string | null | undefined {
  const at = line.indexOf('=')
  const name = (at < 0 ? line : line.slice(0, at)).trim()
  if (name !== option) return undefined
  return at < 0 ? null : line.slice(at + 1).trim()
}

const isComment = (line: string) => /^\s*[#;]/.test(line)
const uncomment = (line: string) => line.replace(/^\s*[#;]\s*/, '')

function lineOf({ no_extra_spaces }: IniSpec, option: string, value: string | null): string {
  return value === null ? option : `${option}${no_extra_spaces ? '=' : ' = '}${value}`
}

function newLines(spec: IniSpec): string[] {
  const { option, values } = spec
  if (option === undefined) return []
  return (values.length > 0 ? values : [null]).map((value) => lineOf(spec, option, value))
}

function withoutOption(spec: IniSpec, option: string, body: readonly string[]): string[] {
  const { values } = spec
  const removesAll = spec.exclusive || (values.length === 0 && !isAnsibleTask(spec))
  return body.filter((line) => {
    const value = isComment(line) ? undefined : settingOf(line, option)
    return value === undefined || !(removesAll || values.includes(value ?? ''))
  })
}

/**
 * Keeps the lines that have a wanted value. With `exclusive`, reuses the option's other lines and removes any surplus ones.
 * Inserts the remaining values after the last setting of the section. With `modify_inactive_option`, a commented-out line is
 * treated as a line of the option.
 */
function withOption(spec: IniSpec, option: string, body: readonly string[]): string[] {
  const hasValues = spec.values.length > 0
  const missing = new Set<string | null>(hasValues ? spec.values : [null])
  const valueIn = (line: string) => settingOf(spec.modify_inactive_option ? uncomment(line) : line, option)
  const isKept = body.map((line) => {
    const value = valueIn(line)
    return value !== undefined && missing.delete(hasValues ? (value ?? '') : null)
  })
  const unused = [...missing]
  // With `allow_no_value`, Ansible rewrites an empty value as no value.
  const empty = spec.allow_no_value && isAnsibleTask(spec) ? null : ''
  const lines = body.flatMap((line, at) => {
    const value = valueIn(line)
    if (isKept[at])
      return spec.ignore_spaces && !isComment(line) && hasValues
        ? [line]
        : [lineOf(spec, option, hasValues ? value || empty : null)]
    if (value === undefined || !spec.exclusive || spec.allow_no_value) return [line]
    return unused.splice(0, 1).map((next) => lineOf(spec, option, next))
  })
  const end = lines.findLastIndex((line) => line.trim() !== '' && !isComment(line)) + 1
  return lines.toSpliced(end, 0, ...unused.map((value) => lineOf(spec, option, value)))
}
