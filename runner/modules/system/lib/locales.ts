import { ModuleFailure } from '../../kit/module.js'

/** Compares locale names with normalized character sets, because `locale -a` prints de_DE.UTF-8 as `de_DE.utf8`. */
export const sameLocale = (one: string, other: string): boolean =>
  normalizeLocale(one) === normalizeLocale(other)

function normalizeLocale(name: string): string {
  const [, head = '', charset, modifier = ''] = /^([^.@]*)(?:\.([^@]*))?(@.*)?$/.exec(name) ?? []
  if (charset === undefined) return head + modifier
  const letters = charset.toLowerCase().replaceAll(/[^a-z0-9]/g, '')
  return `${head}.${/^\d+$/.test(letters) ? 'iso' : ''}${letters}${modifier}`
}

/**
 * Enables or disables locales in the lines of locale.gen.
 * @throws ModuleFailure if the system does not support a locale to enable
 */
export function localeLines(
  lines: readonly string[],
  supported: readonly string[],
  names: readonly string[],
  enable: boolean,
): readonly string[] {
  const nameIn = (line: string) => /^\s*#?\s*(\S+)\s+\S+\s*$/.exec(line)?.[1]
  const known = new Set([...lines, ...supported].map(nameIn))
  const unknown = names.filter((name) => !known.has(name))
  if (enable && unknown.length > 0) throw new ModuleFailure(`this host has no locale ${unknown.join(', ')}`)
  const after = lines.map((line) => {
    const name = nameIn(line)
    if (name === undefined || !names.includes(name)) return line
    const entry = line.replace(/^\s*#?\s*/, '')
    return enable ? entry : `# ${entry}`
  })
  const listed = new Set(lines.map(nameIn))
  const added = supported.filter((line) => {
    const name = nameIn(line)
    return enable && name !== undefined && names.includes(name) && !listed.has(name)
  })
  return [...after, ...added]
}
