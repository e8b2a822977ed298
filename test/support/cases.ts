import { execFile, execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import {
  createReadStream,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { parse } from 'yaml'
import { phraseTexts } from '../../runner/changes.js'
import type { AnyModule, Change, Controller, ResultFields } from '../../runner/modules/kit/module.js'
import { type LocalHost, localHost } from './local-host.js'
import { findShell, needsTools } from './tools.js'

/**
 * A test case from test/cases/<module>/*.yaml. In strings, `$DIR` is the case's directory on the host, `$HOST` is the host
 * name, and `$CONTROLLER` is a directory on the controller that `setup` and `verify` can also access.
 */
export interface Case {
  readonly name: string
  /** Set if the case changes state outside its directory. It then runs only on lab hosts, with systemd if specified. */
  readonly needs?: 'root' | 'systemd'
  readonly args: unknown
  /** Files to create on the controller. */
  readonly files?: Readonly<Record<string, string>>
  readonly setup?: string
  /** The shells to run under, for cases that need tools that some lack (busybox has no curl). Defaults to all. */
  readonly shells?: readonly string[]
  readonly expect: {
    /** The complete change summary, or `none` if nothing should change. */
    readonly change?: readonly string[] | 'none'
    /** A substring of the error that the module throws in probe, diff or apply. */
    readonly error?: string
    readonly before?: string
    readonly after?: string
    readonly requires?: readonly string[]
    readonly provides?: readonly string[]
    /** Expected fields of the result. */
    readonly result?: Readonly<Record<string, unknown>>
    /** The expected round trips of the check and of the apply. Defaults to 1 and 2. */
    readonly runs?: readonly [number, number]
    readonly uploads?: number
  }
  readonly verify?: string
  /** A command that prints additional state, which must not change in check mode. */
  readonly watch?: string
  /** A command that runs at the end, even after a failure. */
  readonly cleanup?: string
  /** The expected outcome of running the module again. Defaults to `unchanged`. */
  readonly second_run?: 'unchanged' | 'changed' | 'skip'
}

interface Shell {
  readonly name: string
  /** It expects the script's path as a further argument. */
  readonly argv: string[]
  readonly env: NodeJS.ProcessEnv
  close(): void
}

export const plainShell = (name: string): Shell => ({ name, argv: [name], env: process.env, close() {} })

/** With busybox, scripts find only its own programs. */
function busyboxShell(path: string): Shell {
  const folder = mkdtempSync(join(tmpdir(), 'tsplay-busybox-'))
  execFileSync(path, ['--install', '-s', folder])
  const close = () => rmSync(folder, { recursive: true, force: true })
  return { name: 'busybox', argv: [path, 'ash'], env: { ...process.env, PATH: folder }, close }
}

/** Returns the installed ones of the shells that scripts must support. Each missing one gives a skipped test. */
export function shells(): Shell[] {
  return ['dash', 'bash', 'busybox'].flatMap((name) => {
    const path = findShell(name)
    if (!path) return []
    return name === 'busybox' ? busyboxShell(path) : plainShell(name)
  })
}

/** Returns one of the shells. If it is missing, the tests of the current `describe` are skipped. */
export function shellNamed(available: readonly Shell[], name: string): Shell {
  needsTools(name)
  return available.find((shell) => shell.name === name) ?? plainShell(name)
}

/** Reads all case files under a directory. Each subdirectory is named after its module. */
export function readCases(folder: string): { file: string; module: string; cases: Case[] }[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.yaml'))
    .map((path) => ({
      file: path,
      module: dirname(path),
      cases: parse(readFileSync(join(folder, path), 'utf8')) as Case[],
    }))
}

/** Creates a controller backed by a directory. Templates are returned unrendered, because rendering is tested separately. */
export function localController(folder: string): Controller {
  return {
    find: (_kind, path) => (path.startsWith('/') ? path : join(folder, path)),
    readFile: async (path) => readFileSync(path),
    stream: (path) => createReadStream(path),
    digest: async (path) => {
      const bytes = readFileSync(path)
      return { size: bytes.length, sha256: createHash('sha256').update(bytes).digest('hex') }
    },
    render: (path) => readFileSync(path, 'utf8'),
  }
}

/** The fixture of one case: its directories, host and controller. */
export interface CaseFixture {
  readonly dir: string
  readonly controllerDir: string
  readonly host: LocalHost
  readonly controller: Controller
  sh(script: string): Promise<string>
  /** Lists each file's type, mode, owner, size, times and inode. Two listings are equal if nothing was written. */
  listing(): string | Promise<string>
  close(): void | Promise<void>
}

export function createCaseFixture(
  testCase: Case,
  shell: { argv: string[]; env: NodeJS.ProcessEnv },
): CaseFixture {
  const root = mkdtempSync(join(tmpdir(), 'tsplay-case-'))
  const dir = join(root, 'host')
  mkdirSync(dir)
  const controllerDir = join(root, 'controller')
  writeFiles(controllerDir, testCase.files ?? {})
  const env = { ...process.env, DIR: dir, CONTROLLER: controllerDir, HOST: 'local' }
  const sh = async (script: string) => {
    const { stdout } = await promisify(execFile)('/bin/sh', ['-eu', '-c', script], { cwd: dir, env })
    return stdout
  }
  // Use the same locale as a real session.
  const hostEnv = { ...shell.env, HOME: join(dir), LC_ALL: 'C' }
  const close = () => rmSync(root, { recursive: true, force: true })
  return {
    dir,
    controllerDir,
    host: localHost(shell.argv, hostEnv),
    controller: localController(controllerDir),
    sh,
    listing: () => listingOf(dir),
    close,
  }
}

/** Creates a directory with the given files, keyed by relative path. */
export function writeFiles(folder: string, files: Readonly<Record<string, string>>): void {
  mkdirSync(folder)
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), content)
  }
}

function listingOf(folder: string): string {
  const paths = ['.', ...readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()]
  return paths
    .map((path) => {
      const { mode, uid, gid, size, mtimeMs, ctimeMs, ino } = lstatSync(join(folder, path))
      return JSON.stringify([path, mode, uid, gid, size, mtimeMs, ctimeMs, ino])
    })
    .join('\n')
}

/** Substitutes `$DIR`, `$CONTROLLER` and `$HOST` in every string of a value. */
export function expandPlaceholders<T>(
  value: T,
  fixture: Pick<CaseFixture, 'dir' | 'controllerDir'> & { readonly host: { readonly name: string } },
): T {
  if (typeof value === 'string')
    return value
      .replaceAll('$DIR', fixture.dir)
      .replaceAll('$CONTROLLER', fixture.controllerDir)
      .replaceAll('$HOST', fixture.host.name) as T
  if (Array.isArray(value)) return value.map((part) => expandPlaceholders(part, fixture)) as T
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, part]) => [key, expandPlaceholders(part, fixture)]),
  ) as T
}

/** Runs a module on one host as the engine does. If `apply` is false, runs in check mode. */
export async function runModule(
  module: AnyModule,
  raw: unknown,
  { host, controller }: Pick<CaseFixture, 'host' | 'controller'>,
  apply: boolean,
): Promise<{ change: Change<unknown> | undefined; fields: ResultFields }> {
  const input = typeof raw === 'string' && module.freeForm ? { [module.freeForm]: raw } : raw
  const parsed = module.args.parse(input)
  const args = module.prepare ? await module.prepare(parsed, controller) : parsed
  const state = await module.probe(host, args)
  const change = module.diff(args, state)
  const fields = module.result?.(args, state) ?? {}
  const reported = change && { ...change, summary: phraseTexts(change.summary) }
  if (change === undefined || !apply) return { change: reported, fields }
  return { change: reported, fields: { ...fields, ...(await module.apply(host, args, change)) } }
}
