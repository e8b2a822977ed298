import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { parse, stringify } from 'yaml'
import { runApp } from '../../../runner/app/run.js'
import { playbookRun } from '../../../runner/cli/commands/playbook.js'
import { playbookCommand } from '../../../runner/cli/playbook-commands.js'
import { InputError } from '../../../runner/errors.js'
import { splitShellWords } from '../../../runner/modules/kit/shell-words.js'
import { k3sHosts } from '../../lab/k3s/hosts.js'
import { openLab } from '../../lab/lab.js'
import { ourLabDir } from '../../lab/ours.js'
import { type ClusterInventory, readInventory } from '../../lab/roles/play.js'
import { filesOfRun } from '../../support/shipped-files.js'

export const lab = openLab(ourLabDir())
export const sh = async (host: string, script: string) => (await k3sHosts(lab).sh(host, script)).text.trim()
export const kubectl = (words: string) => sh('server-1', `k3s kubectl ${words}`)

/** In the lab's folder, another test's inventory such as addons.yaml would replace the playbook of a command. */
const cwd = join(lab.dir, 'advice')

/** It is not the default inventory, so an advised command works only if it names this file. */
const path = join(cwd, 'advice.yaml')

/** Writes the inventory of a server and an agent. */
export function writeInventory(): void {
  const inventory = readInventory(lab)
  const { children, vars } = inventory.k3s_cluster
  for (const group of ['server', 'agent'] as const)
    children[group].hosts = { [`${group}-1`]: children[group].hosts[`${group}-1`]! }
  Object.assign(vars, { airgap_dir: join(lab.dir, 'k3s'), k3s_version: 'v1.34.2+k3s1' })
  mkdirSync(cwd, { recursive: true })
  writeFileSync(path, stringify(inventory))
}

/** Sets variables in the inventory. undefined removes one. */
export function set(vars: Readonly<Record<string, unknown>>): void {
  const inventory = parse(readFileSync(path, 'utf8')) as ClusterInventory
  Object.assign(inventory.k3s_cluster.vars, vars)
  writeFileSync(path, stringify(inventory))
}

export interface Screen {
  readonly line: string
  readonly code: number
  readonly text: string
}

async function run(line: string, files = filesOfRun()): Promise<Screen> {
  const argv = splitShellWords(line).slice(1)
  let text = ''
  const stream = { write: (more: string) => (text += more) }
  const signal = AbortSignal.timeout(280_000)
  try {
    const { options, commandForm } = playbookRun(playbookCommand(argv[0]!)!, argv.slice(1), cwd)
    const streams = { stdout: stream, stderr: stream, colour: false, ask: async () => 'yes' }
    const signals = { stop: signal, abort: signal, interrupt: () => undefined }
    const code = await runApp(
      { ...options, isInteractive: false },
      { ...streams, ...signals, argv, commandForm, files, cwd },
    )
    return { line, code, text }
  } catch (error) {
    if (!(error instanceof InputError)) throw error
    return { line, code: error.exitCode, text: text + error.message }
  }
}

/** Runs a command with the inventory, and answers yes to its plan. */
export const tsplay = (words: string, files = filesOfRun()): Promise<Screen> =>
  run(`tsplay ${words} -i ${path}`, files)

/** Does what a screen advises, and returns the last screen. Each fails if the screen lacks its kind of advice. */
export type Follow = (screen: Screen) => Promise<Screen>

function find({ text }: Screen, pattern: RegExp): string[] {
  expect(text).toMatch(pattern)
  return pattern.exec(text)!.slice(1)
}

export const repeat: Follow = ({ line }) => run(line)

/** Runs the printed commands, as they are. */
export const runCommands: Follow = async (screen) => {
  const pattern = /^(?: {4}|to try again: |to continue from here: )(tsplay .*)$/m
  find(screen, pattern)
  let last = screen
  for (const [, line] of screen.text.matchAll(new RegExp(pattern, 'gm'))) last = await run(line!)
  return last
}

/** Edits the line of the inventory that the error names. `change` gets it in three parts: before, at and after the carets. */
function editLine(screen: Screen, change: (before: string, marked: string, after: string) => string): void {
  const [line, column, carets] = find(screen, /advice\.yaml:(\d+):(\d+): error: .*\n> \d+ \|.*\n +\| +(\^+)/)
  const lines = readFileSync(path, 'utf8').split('\n')
  const text = lines[Number(line) - 1]!
  const start = Number(column) - 1
  const end = start + carets!.length
  writeFileSync(
    path,
    lines
      .with(Number(line) - 1, change(text.slice(0, start), text.slice(start, end), text.slice(end)))
      .join('\n'),
  )
}

const suggestion = /did you mean '([^']+)'\?/i

/** Replaces the marked word of the inventory with the one that the advice has. */
export const replaceMarked =
  (advice = suggestion): Follow =>
  (screen) => {
    editLine(screen, (before, _marked, after) => `${before}${find(screen, advice)[0]}${after}`)
    return repeat(screen)
  }

/** Gives the marked key the value that the advice has. */
export const replaceValue =
  (advice: RegExp): Follow =>
  (screen) => {
    editLine(screen, (before, key) => `${before}${key}: ${find(screen, advice)[0]}`)
    return repeat(screen)
  }

export const removeLine: Follow = (screen) => {
  find(screen, /remove (it|this setting)/)
  editLine(screen, () => '')
  return repeat(screen)
}

export const pasteSetting: Follow = (screen) => {
  set(parse(find(screen, /:\n {4,}(\w+: .*)$/m)[0]!))
  return repeat(screen)
}

/** Replaces a word of the command with the one that the advice has. */
export const retype =
  (word: string, advice = suggestion): Follow =>
  (screen) =>
    run(screen.line.replace(` ${word} `, ` ${find(screen, advice)[0]} `))

/** Adds the option that a sentence explains. */
export const addOption: Follow = (screen) => run(`${screen.line} ${find(screen, /, add (--[a-z-]+)/)[0]}`)

/** Repairs the cause that the screen names, and runs the printed command. */
export const repair =
  (cause: RegExp, work: () => Promise<unknown>): Follow =>
  async (screen) => {
    find(screen, cause)
    await work()
    return runCommands(screen)
  }
