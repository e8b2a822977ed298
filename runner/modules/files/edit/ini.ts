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
  const after = state === 'absent' ? without(spec, option, body) : withOption(spec, option, body)
  return [...lines.slice(0, first), ...after, ...lines.slice(stop)]
}

/** Returns the value that a line assigns to the option, null if it has no value, or undefined for any other line. */
function settingOf(line: string, option: string): string | null | undefined {
  const at = line.indexOf('=')
  const name = (at < 0 ? line : line.slice(0, at)).trim()
  if (name !== option) return undefined
  return at < 0 ? null : line.slice(at + 1).trim()
}

const commented = (line: string) => /^\s*[#;]/.test(line)
const bare = (line: string) => line.replace(/^\s*[#;]\s*/, '')

function lineOf({ no_extra_spaces }: IniSpec, option: string, value: string | null): string {
  return value === null ? option : `${option}${no_extra_spaces ? '=' : ' = '}${value}`
}

function newLines(spec: IniSpec): string[] {
  const { option, values } = spec
  if (option === undefined) return []
  return (values.length > 0 ? values : [null]).map((value) => lineOf(spec, option, value))
}

function without({ exclusive, values }: IniSpec, option: string, body: readonly string[]): string[] {
  return body.filter((line) => {
    const value = commented(line) ? undefined : settingOf(line, option)
    return value === undefined || !(exclusive || values.length === 0 || values.includes(value ?? ''))
  })
}

/** Keeps matching lines, reuses or removes the option's other lines, and appends the remaining values to the section. */
function withOption(spec: IniSpec, option: string, body: readonly string[]): string[] {
  const missing: (string | null)[] = spec.values.length > 0 ? [...spec.values] : [null]
  const result: (string | undefined)[] = [...body]
  const settle = (at: number, value: string | null) => {
    missing.splice(missing.indexOf(value), 1)
    if (!spec.ignore_spaces || commented(body[at]!)) result[at] = lineOf(spec, option, value)
  }
  const active = body.flatMap((line, at) => {
    const value = commented(line) ? undefined : settingOf(line, option)
    return value === undefined ? [] : [{ at, value }]
  })
  const wrong = active.filter(({ at, value }) => {
    if (!missing.includes(value)) return true
    settle(at, value)
    return false
  })
  const inactive = spec.modify_inactive_option
    ? body.flatMap((line, at) => (commented(line) && settingOf(bare(line), option) !== undefined ? [at] : []))
    : []
  for (const at of inactive) {
    const value = settingOf(bare(body[at]!), option)!
    if (missing.includes(value)) settle(at, value)
  }
  if (spec.exclusive)
    for (const { at } of wrong) {
      const value = missing.shift()
      result[at] = value === undefined ? undefined : lineOf(spec, option, value)
    }
  for (const at of inactive) {
    const value = commented(result[at] ?? '') ? missing.shift() : undefined
    if (value !== undefined) result[at] = lineOf(spec, option, value)
  }
  const kept = result.filter((line) => line !== undefined)
  const end = kept.findLastIndex((line) => line.trim() !== '') + 1
  return kept.toSpliced(end, 0, ...missing.map((value) => lineOf(spec, option, value)))
}
