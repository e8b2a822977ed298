/** A parsed line of sources.list(5). */
interface SourceLine {
  readonly type: string
  readonly options: string
  readonly rest: string
}

const pattern = /^(deb|deb-src)\s+(?:\[([^\]]*)\]\s*)?(\S+\s+\S.*|\S+\s+\S+)$/

/** Parses a source line, ignoring a trailing comment. Returns undefined for any other line. */
export function readSource(line: string): SourceLine | undefined {
  const [, type, options = '', rest] = pattern.exec(line.replace(/#.*$/, '').trim()) ?? []
  if (type === undefined) return undefined
  return {
    type,
    options: options.trim().split(/\s+/).filter(Boolean).sort().join(' '),
    rest: rest!.trim().split(/\s+/).join(' '),
  }
}

/** Returns whether two lines define the same repository with the same options. */
export function sameSource(left: string, right: string): boolean {
  const [a, b] = [readSource(left), readSource(right)]
  return (
    a !== undefined && b !== undefined && a.type === b.type && a.options === b.options && a.rest === b.rest
  )
}

const commentedSource = (line: string) => /^\s*#+\s*(deb(-src)?\s.*)$/.exec(line)?.[1]

/** Adds a repository line, or uncomments an existing one in place. Returns the same array if it is already enabled. */
export function withSource(lines: readonly string[], repo: string): readonly string[] {
  if (lines.some((line) => sameSource(line, repo))) return lines
  const at = lines.findIndex((line) => sameSource(commentedSource(line) ?? '', repo))
  return at < 0 ? [...lines, repo] : lines.with(at, repo)
}

/** Removes a repository line. Returns the same array if it is not present. */
export function withoutSource(lines: readonly string[], repo: string): readonly string[] {
  return lines.some((line) => sameSource(line, repo))
    ? lines.filter((line) => !sameSource(line, repo))
    : lines
}

/** Edits a list as Ansible does: it enables every copy of the line, and gives all lines the same form. */
export function tidySources(lines: readonly string[], repo: string, isWanted: boolean): string[] {
  return (isWanted ? lines : withoutSource(lines, repo)).map((line) => {
    const [, mark, text = '', comment] = /^(#?)(#.*|[^#]*)#?(.*)$/s.exec(line.trim())!
    const source = /^\s*deb(-src)?(\s|$)/.test(text) ? text.trim().split(/\s+/).join(' ') : text.trim()
    const isEnabled = !mark || (isWanted && sameSource(source, repo))
    return `${isEnabled ? '' : '# '}${source}${comment?.trim() ? ` # ${comment.trim()}` : ''}`
  })
}

/** Derives a repository's file name as Ansible does: from its URL, without credentials. */
export function sourceFileName(repo: string): string {
  const address = repo
    .replace(/\[[^\]]+\]/, '')
    .replace(/\w+:\/\//g, '')
    .trim()
    .split(/\s+/)
    .filter((word) => word !== 'deb' && word !== 'deb-src')[0]!
  return address
    .replace(/^[^@]*@/, '')
    .replace(/[^a-zA-Z0-9]/g, ' ')
    .trim()
    .split(/\s+/)
    .join('_')
}
