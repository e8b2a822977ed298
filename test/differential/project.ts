import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { stringify } from 'yaml'

/** A small Ansible project: its files (text, or data to write as YAML) and the command-line options for `site.yml`. */
export interface Project {
  readonly files: Readonly<Record<string, unknown>>
  readonly options?: readonly string[]
}

/** The result of a task on a host. Results with the same `step` belong to the same execution of the task. */
export interface Result {
  readonly step: number
  readonly task: string
  readonly module: string
  readonly host: string
  readonly status: string
  readonly says: readonly unknown[]
}

export interface Outcome {
  readonly results: readonly Result[]
  readonly recap: Readonly<Record<string, Readonly<Record<string, number>>>>
  readonly exitCode: number
  /** Special situations detected by judge.py, which exclusions.ts checks for. */
  readonly notes?: readonly string[]
  /** Errors and warnings, which are not compared. */
  readonly messages: string
}

export type Program = (cwd: string, args: readonly string[], project: Project) => Promise<Outcome>

/** The effects of a run, as lines to compare. */
export interface Effects {
  readonly lines: readonly string[]
  readonly notes: readonly string[]
  readonly exitCode: number
  readonly messages: string
}

export const toYaml = (data: unknown): string =>
  stringify(data, { version: '1.1', aliasDuplicateObjects: false, lineWidth: 0 })

const counters = ['ok', 'changed', 'unreachable', 'failed', 'skipped', 'rescued', 'ignored']

/** Formats one line per step. Hosts are sorted because they run concurrently. Includes are omitted unless they fail. */
function stepLines(results: readonly Result[]): string[] {
  const steps = new Map<number, string[]>()
  for (const { step, task, module, host, status, says } of results)
    if (status === 'failed' || !/include_(tasks|role)$/.test(module))
      steps.set(step, [...(steps.get(step) ?? []), `${task} ${host} ${status} ${sortedJson(says)}`])
  return [...steps.values()].map((hosts) => hosts.sort().join(' | '))
}

const sortedJson = (value: unknown): string =>
  JSON.stringify(value, (_, inner) =>
    inner?.constructor === Object ? Object.fromEntries(Object.entries(inner).sort()) : inner,
  )

const recapLines = (recap: Outcome['recap']): string[] =>
  Object.entries(recap)
    .filter(([, counts]) => counters.some((name) => counts[name]))
    .map(([host, counts]) => `recap ${host} ${counters.map((name) => `${name}=${counts[name]}`).join(' ')}`)
    .sort()

/** Runs a project in a temporary directory and returns its effects, including the files written to `out/`. */
export async function effectsOf(project: Project, program: Program): Promise<Effects> {
  const cwd = mkdtempSync(join(tmpdir(), 'tsplay-differential-'))
  const out = join(cwd, 'out')
  try {
    mkdirSync(out)
    for (const [path, content] of Object.entries({ 'ansible.cfg': '', ...project.files })) {
      mkdirSync(dirname(join(cwd, path)), { recursive: true })
      writeFileSync(join(cwd, path), typeof content === 'string' ? content : toYaml(content))
    }
    const inventory = 'inventory/hosts.yml' in project.files ? join(cwd, 'inventory/hosts.yml') : 'a,b,c'
    const args = ['-i', inventory, '-c', 'local', ...(project.options ?? []), join(cwd, 'site.yml')]
    const { results, recap, exitCode, messages, notes = [] } = await program(cwd, args, project)
    const files = readdirSync(out).map((name) => `file ${name} ${readFileSync(join(out, name), 'utf8')}`)
    const lines = [...stepLines(results), ...files, ...recapLines(recap), `exit ${exitCode}`]
    return { lines: lines.map((line) => line.replaceAll(cwd, '.')), exitCode, messages, notes }
  } finally {
    rmSync(cwd, { recursive: true })
  }
}
