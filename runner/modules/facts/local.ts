import { parseLimitedJson } from '../../json.js'
/**
 * Parses the host's custom facts, keyed by file name. As in Ansible, each is JSON, or INI parsed into a mapping of sections.
 * An unreadable fact becomes an error string, so that a broken file does not block the host's other tasks.
 */
export function readLocal(lines: readonly string[]): Record<string, unknown> {
  const bodies: (readonly [string, string[]])[] = []
  for (const line of lines) {
    if (line.startsWith('fact ')) bodies.push([line.slice(5), []])
    else if (line.startsWith('|')) bodies.at(-1)?.[1].push(line.slice(1))
  }
  return Object.fromEntries(bodies.map(([name, body]) => [name, readFact(name, body)]))
}

function readFact(name: string, body: readonly string[]): unknown {
  const status = /^status (\d+)$/.exec(body.at(-1) ?? '')?.[1]
  if (status === undefined) return `error: ${name}.fact printed more than 64 KiB`
  if (status === '124') return `error: ${name}.fact did not end within 10 s`
  if (status !== '0') return `error: ${name}.fact ended with exit code ${status}`
  const text = body.slice(0, -1).join('\n')
  try {
    return parseLimitedJson(text)
  } catch {
    return readIni(body.slice(0, -1)) ?? `error: ${name}.fact is neither JSON nor INI`
  }
}

/** Parses INI like Python's configparser: option names are lowercased, and the separator is `=` or `:`. */
function readIni(lines: readonly string[]): Record<string, Record<string, string>> | undefined {
  const sections: (readonly [string, (readonly [string, string])[]])[] = []
  for (const line of lines.map((one) => one.trim())) {
    if (line === '' || /^[#;]/.test(line)) continue
    const section = /^\[([^\]]+)\]$/.exec(line)?.[1]
    if (section !== undefined) sections.push([section, []])
    else {
      const [, option, value] = /^([^=:]+?)\s*[=:]\s*(.*)$/.exec(line) ?? []
      if (option === undefined || sections.length === 0) return undefined
      sections.at(-1)![1].push([option.toLowerCase(), value!])
    }
  }
  return Object.fromEntries(sections.map(([name, options]) => [name, Object.fromEntries(options)]))
}
