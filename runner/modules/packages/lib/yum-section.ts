/** Sets or removes a section in the lines of a .repo file. Returns the same array if a section to remove does not exist. */
export function withSection(
  lines: readonly string[],
  id: string,
  options: readonly (readonly [string, string])[] | undefined,
): readonly string[] {
  const at = lines.findIndex((line) => line.trim() === `[${id}]`)
  const next = lines.findIndex((line, index) => index > at && /^\s*\[/.test(line))
  const end = next < 0 ? lines.length : next
  if (options === undefined) return at < 0 ? lines : lines.toSpliced(at, end - at)
  const section = [
    `[${id}]`,
    ...options.map(([key, value]) => `${key} = ${value.replaceAll('\n', '\n    ')}`),
  ]
    .join('\n')
    .split('\n')
  if (at < 0) return [...lines, ...(lines.length > 0 && lines.at(-1) !== '' ? [''] : []), ...section]
  // Keep the empty lines before the next section.
  const body = lines.slice(at, end)
  const trailingBlanks = body.length - (body.findLastIndex((line) => line.trim() !== '') + 1)
  return lines.toSpliced(at, end - at - trailingBlanks, ...section)
}

/** Parses the sections and options of .repo files. Only the first line of a multi-line value is kept. */
export function readSections(text: string): { id: string; options: Map<string, string> }[] {
  const sections: { id: string; options: Map<string, string> }[] = []
  for (const line of text.split('\n')) {
    const id = /^\[([^\]]+)\]/.exec(line.trim())?.[1]
    if (id !== undefined) sections.push({ id, options: new Map() })
    const [, key, value = ''] = /^(\w+)\s*=\s*(.*?)\s*$/.exec(line) ?? []
    if (key !== undefined) sections.at(-1)?.options.set(key, value)
  }
  return sections
}
