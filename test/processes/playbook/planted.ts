import { cpSync, mkdtempSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { runApp } from '../../../runner/app/run.js'
import { parseOptions } from '../../../runner/cli/parse-options.js'
import { InputError } from '../../../runner/errors.js'
import { position } from '../../../runner/source.js'
import type { Files } from '../../../runner/syntax/files.js'
import { cachedFiles } from '../../support/shipped-files.js'

/** An error to inject into the shipped files, with the message that it must produce. */
export interface Mistake {
  readonly description: string
  /** The content of new files, or functions that edit existing ones, by path. */
  readonly files?: Readonly<Record<string, string | ((text: string) => string)>>
  /** Defaults to `-i inventories/ha.yaml rootless.yaml`, the smallest playbook that installs the binary, to keep each case fast. */
  readonly args?: readonly string[]
  /** The file and the text in it that the message must point to. Omitted for command-line errors. */
  readonly at?: readonly [file: string, text: string]
  readonly expectedMessage: RegExp
  /** Defaults to 1. */
  readonly exitCode?: number
}

/** A cached copy of the shipped files. Injected errors overlay it, so all other files are parsed only once. */
export interface ShippedCopy {
  readonly dir: string
  readonly files: Files
}

const root = resolve(import.meta.dirname, '../../..')

export function copyShipped(): ShippedCopy {
  const dir = mkdtempSync(join(tmpdir(), 'tsplay-planted-'))
  for (const name of ['roles', 'playbooks', 'inventories'])
    cpSync(join(root, name), join(dir, name), { recursive: true })
  return { dir, files: cachedFiles() }
}

/** Returns the shipped files with the changes overlaid. */
function applyChanges({ dir, files }: ShippedCopy, changes: NonNullable<Mistake['files']>): Files {
  const changed = new Map(
    Object.entries(changes).map(([name, change]) => {
      const path = join(dir, name)
      const text = typeof change === 'string' ? change : change(readFileSync(path, 'utf8'))
      return [path, { path, text }] as const
    }),
  )
  return {
    ...files,
    read: (path) => changed.get(path) ?? files.read(path),
    isFile: (path) => changed.has(path) || files.isFile(path),
    isDirectory: (path) =>
      [...changed.keys()].some((name) => name.startsWith(`${path}/`)) || files.isDirectory(path),
  }
}

interface Outcome {
  readonly exitCode: number
  /** The output of the run, which is empty if the error was found beforehand. */
  readonly stdout: string
  readonly stderr: string
  /** The expected start of the message: `file:line:column: error: `. */
  readonly expectedPrefix: string | undefined
}

export async function runPlanted(shipped: ShippedCopy, mistake: Mistake): Promise<Outcome> {
  const files = applyChanges(shipped, mistake.files ?? {})
  const args = mistake.args ?? ['-i', 'inventories/ha.yaml', 'rootless.yaml']
  const absolute = args.map((arg) => (arg.startsWith('inventories/') ? join(shipped.dir, arg) : arg))
  let [stdout, stderr] = ['', '']
  const exitCode = await tryRun(['--output', 'plain', '--timeout', '1', ...absolute], {
    stdout: { write: (text: string) => (stdout += text) },
    stderr: { write: (text: string) => (stderr += text) },
    colour: false,
    cwd: shipped.dir,
    files,
    interrupt: () => undefined,
    stop: new AbortController().signal,
    abort: new AbortController().signal,
  })
  return {
    exitCode,
    stdout,
    stderr: stderr.replaceAll(`${shipped.dir}/`, ''),
    expectedPrefix: expectedPrefixOf(files, shipped, mistake),
  }
}

async function tryRun(args: readonly string[], context: Parameters<typeof runApp>[1]): Promise<number> {
  try {
    return await runApp(parseOptions(args), context)
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    context.stderr.write(error.message)
    return error.exitCode
  }
}

function expectedPrefixOf(files: Files, { dir }: ShippedCopy, { at }: Mistake): string | undefined {
  if (!at) return undefined
  const file = files.read(join(dir, at[0]))!
  const start = file.text.lastIndexOf(at[1])
  if (start < 0) throw new Error(`${at[0]} does not hold ${at[1]}`)
  const { line, column } = position({ file, start, end: start + 1 })
  return `${at[0]}:${line}:${column}: error: `
}
