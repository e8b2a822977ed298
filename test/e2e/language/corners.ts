import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { retryCorners } from './retry-corners.js'

/** A corner case of the playbook language: one playbook that is run by both Ansible and tsplay. */
export interface CornerCase {
  readonly group: string
  readonly name: string
  /** The playbook text. `{{ x }}` becomes a tag in either language; `{{ x <=> y }}` becomes x in Jinja and y in JavaScript. */
  readonly play: string
  /** The number of hosts. They are named h1, h2, … and are all in the group `web`. */
  readonly hosts: number
  readonly args: readonly string[]
  readonly files: Readonly<Record<string, string>>
  /** The expected differences, each with its reason. They are documented in docs/ansible-differences.md. */
  readonly differs: Readonly<Partial<Record<'trace' | 'stats' | 'exitCode', string>>>
}

/** The outcome of a run: each host's task results in order, the recap and the exit code. */
export interface RunOutcome {
  readonly trace: Readonly<Record<string, readonly string[]>>
  readonly stats: Readonly<Record<string, Readonly<Record<string, number>>>>
  readonly exitCode: number | null
}

const folder = join(import.meta.dirname, 'corners')

export function readCornerCases(): CornerCase[] {
  const written = readdirSync(folder).flatMap((file) => {
    const read = parse(readFileSync(join(folder, file), 'utf8')) as Omit<CornerCase, 'group'>[]
    return read.map((corner) => ({ group: file.replace('.yaml', ''), ...corner }))
  })
  const defaults = { hosts: 1, args: [], files: {}, differs: {} }
  return [...written, ...retryCorners].map((corner) => ({ ...defaults, ...corner }))
}

/** Returns the files of a corner case in the syntax of the given tool. */
export function filesOf(corner: CornerCase, tool: 'ansible' | 'tsplay'): Record<string, string> {
  const hosts = Array.from({ length: corner.hosts }, (_, i) => `h${i + 1}: {}`).join(', ')
  const files = {
    'inventory.yaml': `web: { vars: { ansible_connection: local }, hosts: { ${hosts} } }\n`,
    ...corner.files,
    'play.yaml': corner.play,
  }
  const translateTags = (text: string) =>
    text.replaceAll(/\{\{ (.+?)(?: <=> (.+?))? \}\}/g, (_, jinja: string, js = jinja) =>
      tool === 'ansible' ? `{{ ${jinja} }}` : `<%= ${js} %>`,
    )
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [path, translateTags(text)]))
}

/** The result of one task on one host, in a format common to both tools. */
export interface TraceLine {
  readonly host: string
  readonly task: string
  readonly module: string
  readonly status: string
  readonly says: readonly unknown[]
}

/** Groups results by host. Skips includes and `meta`, which the tools report differently. Includes still count in the recap. */
export function traceOf(lines: readonly TraceLine[]): RunOutcome['trace'] {
  const trace: Record<string, string[]> = {}
  for (const { host, task, module, status, says } of lines) {
    if (/^(include_(tasks|role)|meta)$/.test(module)) continue
    const messages = says.map((each) => (typeof each === 'string' ? each : JSON.stringify(each)))
    trace[host] = [...(trace[host] ?? []), [`${task}: ${status}`, ...messages].join(' | ')]
  }
  return trace
}
