/** Defines `print_file PATH` for a script whose output `readHostFiles` parses. It starts no process. */
export const printFile = `print_file() {
  [ -f "$1" ] || return 0
  [ -r "$1" ] || { printf 'unreadable %s\\n' "$1"; return 0; }
  printf 'file %s\\n' "$1"
  while IFS= read -r line || [ -n "$line" ]; do printf '|%s\\n' "$line"; done <"$1"
}
`

export interface HostFiles {
  /** The text of each file, by its path. */
  readonly files: ReadonlyMap<string, string>
  /** Returns the values of the `KEY VALUE` lines with this key. */
  values(key: string): string[]
}

export function readHostFiles(lines: readonly string[]): HostFiles {
  const files = new Map<string, string>()
  const others: string[] = []
  let path = ''
  for (const line of lines) {
    if (line.startsWith('|')) files.set(path, `${files.get(path)}${line.slice(1)}\n`)
    else if (line.startsWith('file ')) {
      path = line.slice('file '.length)
      files.set(path, '')
    } else others.push(line)
  }
  const values = (key: string) =>
    others.filter((line) => line.startsWith(`${key} `)).map((line) => line.slice(key.length + 1))
  return { files, values }
}
