/** The parts of a kubeconfig that the stand-in uses. */
export interface Kubeconfig {
  clusters?: Named<Record<string, string>>[]
  users?: Named<Record<string, string>>[]
  contexts?: Named<Record<string, string>>[]
  'current-context'?: string
}

interface Named<T> {
  name: string
  [kind: string]: T | string
}

/** Parses a kubeconfig. Loads the YAML library only if `parsePlainYaml` fails: loading takes a quarter of a kubectl call. */
export async function parseKubeconfig(text: string): Promise<Kubeconfig> {
  return (parsePlainYaml(text) ?? (await import('yaml')).parse(text)) as Kubeconfig
}

/** Captures the indentation, an optional list dash, the key, and a value that is unambiguously a string. */
const line = /^( *)(- )?([a-z-]+|apiVersion):(?: ([\w+/=.:-]*[a-zA-Z/=][\w+/=.:-]*|\{\}))?$/

type PlainYaml = string | PlainYaml[] | { [key: string]: PlainYaml | undefined }

/** Parses block-style mappings and lists of plain strings, as k3s writes them. Returns undefined for any other YAML. */
export function parsePlainYaml(text: string): PlainYaml | undefined {
  const rows = text
    .trimEnd()
    .split('\n')
    .map((row) => line.exec(row))
    .map((found) => found && { indent: found[1]!.length, dash: !!found[2], key: found[3]!, value: found[4] })
  if (!rows.every((row) => row !== null && !/^(true|false|null|yes|no|on|off)$/i.test(row.value ?? '')))
    return undefined
  let at = 0
  const block = (indent: number): PlainYaml => {
    if (rows[at]?.dash) {
      const items: PlainYaml[] = []
      for (let row = rows[at]; row?.dash && row.indent === indent; row = rows[at]) {
        rows[at] = { ...row, indent: indent + 2, dash: false }
        items.push(block(indent + 2))
      }
      return items
    }
    const map: Record<string, PlainYaml | undefined> = {}
    for (let row = rows[at]; row && !row.dash && row.indent === indent; row = rows[at]) {
      at += 1
      const nextRow = rows[at]
      const nested = nextRow && (nextRow.indent > indent || (nextRow.indent === indent && nextRow.dash))
      map[row.key] = row.value === undefined && nested ? block(nextRow.indent) : (row.value ?? '')
    }
    return map
  }
  const document = block(0)
  return at === rows.length ? document : undefined
}
