import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { parseOptions } from '../../../runner/cli/parse-options.js'
import type { RunEvent } from '../../../runner/events.js'
import type { run } from '../../../runner/index.js'
import { type Project, toYaml } from '../project.js'
import { here } from './generate.js'

/** The TypeScript API of any release. */
export interface Release {
  readonly run: typeof run
}

/** What a run did, and whether it warned about a language. */
export interface Observed {
  readonly exitCode: number
  readonly effects: readonly string[]
  readonly hasWarned: boolean
}

/** Returns what each host did, in its own order. Includes are left out, because releases report them differently. */
function traceOf(events: readonly RunEvent[]): string[] {
  const lines = events.flatMap((event) => {
    if (
      event.type !== 'host_finished' ||
      event.result.status === 'skipped' ||
      /^(include_|meta)/.test(event.task.module)
    )
      return []
    const { task, result } = event
    const said = task.module === 'debug' ? result.items.map((item) => item.result.msg) : []
    return [[result.host, `${result.host} ${task.name}: ${result.status} ${said.join()}`] as const]
  })
  return lines.sort(([a], [b]) => a.localeCompare(b)).map(([, line]) => line)
}

export async function observe(project: Project, release: Release): Promise<Observed> {
  const cwd = mkdtempSync(join(tmpdir(), 'tsplay-releases-'))
  try {
    mkdirSync(join(cwd, 'out'))
    for (const [path, content] of Object.entries(project.files)) {
      mkdirSync(dirname(join(cwd, path)), { recursive: true })
      writeFileSync(
        join(cwd, path),
        (typeof content === 'string' ? content : toYaml(content)).replaceAll(here, cwd),
      )
    }
    let output = ''
    const stream = { write: (text: string) => (output += text) }
    const never = new AbortController().signal
    const options = parseOptions([
      '-i',
      join(cwd, 'inventory.yml'),
      '--output',
      'jsonl',
      join(cwd, 'site.yml'),
    ])
    const exitCode = await release
      .run(options, {
        stdout: stream,
        stderr: stream,
        colour: false,
        cwd,
        interrupt: () => undefined,
        stop: never,
        abort: never,
      })
      .catch((error: { exitCode?: number }) => error.exitCode ?? Promise.reject(error))
    const events = output
      .split('\n')
      .flatMap((line) => (line.startsWith('{"') ? [JSON.parse(line) as RunEvent] : []))
    const files = readdirSync(join(cwd, 'out')).map(
      (name) => `${name}: ${readFileSync(join(cwd, 'out', name), 'utf8')}`,
    )
    const hasWarned = /# tsplay: javascript|name the template \*\.ejs/.test(output)
    return { exitCode, effects: [...traceOf(events), ...files, `exit ${exitCode}`], hasWarned }
  } finally {
    rmSync(cwd, { recursive: true })
  }
}

export type Verdict =
  | 'did not work before'
  | 'same'
  | 'same, with a warning'
  | 'different, with a warning'
  | 'SILENTLY DIFFERENT'

export function verdictOf(before: Observed, now: Observed): Verdict {
  if (before.exitCode !== 0) return 'did not work before'
  if (before.effects.join('\n') === now.effects.join('\n'))
    return now.hasWarned ? 'same, with a warning' : 'same'
  return now.hasWarned ? 'different, with a warning' : 'SILENTLY DIFFERENT'
}
