type Field = string | string[] | boolean | undefined

/** The desired state of a deb822 repository. List values are written as space-separated words. */
export interface Deb822Spec {
  readonly name: string
  readonly fields: Readonly<Record<string, Field>>
}

/** Converts a repository name to a safe file name, as Ansible does. */
export const slugOf = (name: string) =>
  name
    .toLowerCase()
    .replace(/[_\s]+/g, '-')
    .replace(/[^a-z0-9-]+/g, '')

/** Renders a .sources file with one stanza. Multi-line values are indented, with a dot for each empty line. */
export function renderDeb822({ name, fields }: Deb822Spec): string {
  const lines = Object.entries<Field>({ 'X-Repolib-Name': name, ...fields }).flatMap(([field, value]) => {
    if (value === undefined || (Array.isArray(value) && value.length === 0)) return []
    const text =
      typeof value === 'boolean'
        ? value
          ? 'yes'
          : 'no'
        : typeof value === 'string'
          ? value
          : value.join(' ')
    if (!text.includes('\n')) return [`${field}: ${text}`]
    return [
      `${field}:`,
      ...text
        .trimEnd()
        .split('\n')
        .map((line) => (line.trim() === '' ? ' .' : ` ${line.trimEnd()}`)),
    ]
  })
  return `${lines.join('\n')}\n`
}

/** Returns the fields of a file with one stanza in a canonical form. apt ignores their order, the case of names, and line breaks. */
function canonical(text: string): string {
  const fields = text
    .trim()
    .split(/\n(?![ \t])/)
    .map((field) =>
      field
        .replace(/^[^:]*:/, (name) => `${name.toLowerCase()} `)
        .trim()
        .replace(/\s+/g, ' '),
    )
  return fields.sort().join('\n')
}

export const hasSameFields = (left: string, right: string): boolean => canonical(left) === canonical(right)
