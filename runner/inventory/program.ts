import { spawnSync } from 'node:child_process'
import { closeSync, openSync, readSync } from 'node:fs'
import { resolve } from 'node:path'
import type { Report } from '../errors.js'
import { type Compiled, compileNode, constant } from '../expression/index.js'
import { isMapping, JsonLimitError, parseLimitedJson } from '../json.js'
import { withholdValues } from '../source.js'
import type { Files } from '../syntax/files.js'
import { parseYamlData } from '../syntax/yaml.js'
import type { Variable } from '../vars/layers.js'
import { foreignVariableProblem } from '../vars/variables.js'
import { addChild, addHost, type Draft, groupOf } from './builder.js'
import { groupNameProblem, readPriority } from './group-names.js'
import { nameProblem } from './host-key.js'
import { isTerraform, type Json, translateTerraform } from './terraform.js'

/** The timeout for one call of an inventory program. */
const timeoutMs = 60_000
/** The maximum size of a program's output. */
const maxBytes = 50 * 1024 * 1024

interface Program {
  readonly files: Files
  readonly path: string
  readonly draft: Draft
  readonly report: Report
  readonly hosts: Set<string>
}

/** Whether the file is executable and starts with a shebang or an ELF header. The permission alone is not enough. */
export function isProgram(path: string, files: Files): boolean {
  if (!files.isExecutable?.(path)) return false
  const start = Buffer.alloc(4)
  const descriptor = openSync(path, 'r')
  try {
    readSync(descriptor, start, 0, 4, 0)
  } finally {
    closeSync(descriptor)
  }
  return start.toString('latin1').startsWith('#!') || start.toString('latin1') === '\x7fELF'
}

/**
 * Runs an inventory program as Ansible does: with `--list`, then with `--host` for each host unless the output has `_meta`.
 * It runs without a shell or stdin, and with a timeout. Its output is data, so `{{ … }}` and `<%= %>` are not evaluated.
 */
export function readProgram(path: string, files: Files, draft: Draft, report: Report): void {
  const listing = runProgram({ path, files, draft, report, hosts: new Set() }, ['--list'])
  if (listing) (isTerraform(listing) ? readTerraform : readListing)(listing, path, files, draft, report)
}

/** Loads Terraform outputs or state, from a file or a program. The values are data and are never evaluated. */
export function readTerraform(json: Json, path: string, files: Files, draft: Draft, report: Report): void {
  const result = translateTerraform(json)
  if ('answer' in result) readListing(result.answer, path, files, draft, report)
  else for (const problem of result.problems) report({ code: 'inventory', message: `${path}: ${problem}` })
}

/** Loads the `--list` output of a program or plugin. */
export function readListing(listing: Json, path: string, files: Files, draft: Draft, report: Report): void {
  const program: Program = { path, files, draft, report, hosts: new Set() }
  const { _meta: meta, ...groups } = listing
  for (const [name, body] of Object.entries(groups)) readGroup(name, body, program)
  const metaHostvars = isMapping(meta) && isMapping(meta.hostvars) ? meta.hostvars : undefined
  const hostvars = new Map<string, unknown>()
  for (const host of program.hosts) {
    const hostVars = metaHostvars
      ? Object.hasOwn(metaHostvars, host)
        ? metaHostvars[host]
        : {}
      : runProgram(program, ['--host', host])
    if (hostVars === undefined) return
    hostvars.set(host, hostVars)
    if (isMapping(hostVars)) setHost(host, hostVars, program)
    else fail(program, `the variables of ${host} must be an object`)
  }
  files.inventoryAnswers?.set(resolve(path), { ...groups, _meta: { hostvars: Object.fromEntries(hostvars) } })
}

function runProgram(program: Program, args: readonly string[]): Json | undefined {
  const commandLine = `${program.path} ${args.join(' ')}`
  const { error, status, signal, stdout, stderr } = spawnSync(resolve(program.path), args, {
    encoding: 'utf8',
    shell: false,
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: timeoutMs,
    killSignal: 'SIGKILL',
    maxBuffer: maxBytes,
  })
  const code = (error as NodeJS.ErrnoException | undefined)?.code
  if (code === 'ETIMEDOUT') return fail(program, `${commandLine} did not answer within ${timeoutMs / 1000} s`)
  if (code === 'ENOBUFS') return fail(program, `${commandLine} printed more than 50 MiB`)
  if (error) return fail(program, `${commandLine} cannot be run: ${error.message}`)
  if (status !== 0)
    return fail(
      program,
      `${commandLine} ended with ${status ?? signal}`,
      stderr.trim().split('\n').slice(-3).join('\n'),
    )
  if (stdout.trim() === '' && args[0] === '--host') return {}
  try {
    const value = parseLimitedJson(stdout, maxBytes)
    if (isMapping(value)) return value
    return fail(program, `${commandLine} must print a JSON object`)
  } catch (problem) {
    if (problem instanceof JsonLimitError)
      return fail(program, `the answer of ${commandLine} cannot be read: ${problem.message}`)
    return fail(program, `${commandLine} did not print JSON: ${(problem as Error).message}`)
  }
}

function fail({ report }: Program, message: string, hint?: string): undefined {
  report({ code: 'inventory', message, hint: hint === '' ? undefined : hint })
}

/** Loads a group. A list is the group's hosts. An object without `hosts`, `vars` or `children` is one host's variables. */
function readGroup(name: string, body: unknown, program: Program): undefined {
  const problem = groupNameProblem(name)
  if (problem) return fail(program, `${program.path}: ${problem}`)
  groupOf(program.draft, name)
  const parts = Array.isArray(body) ? { hosts: body } : isMapping(body) ? body : undefined
  if (!parts) return fail(program, `${program.path}: the group ${name} must be an object or a list`)
  const isBare = !['hosts', 'vars', 'children'].some((part) => Object.hasOwn(parts, part))
  const { hosts, vars, children } = isBare ? { hosts: [name], vars: parts, children: undefined } : parts
  for (const host of strings(hosts, `hosts of ${name}`, program)) {
    const problem = nameProblem(host)
    if (problem) fail(program, `${program.path}: ${problem}`)
    else {
      addHost(program.draft, name, host)
      program.hosts.add(host)
    }
  }
  for (const child of strings(children, `children of ${name}`, program)) {
    const problem = groupNameProblem(child)
    if (problem) fail(program, `${program.path}: ${problem}`)
    else addChild(program.draft, name, child)
  }
  if (isMapping(vars)) setGroup(name, vars, program)
  else if (vars !== undefined) fail(program, `${program.path}: vars of ${name} must be an object`)
  return undefined
}

function strings(value: unknown, what: string, program: Program): readonly string[] {
  if (value === undefined) return []
  if (Array.isArray(value) && value.every((item) => typeof item === 'string')) return value
  fail(program, `${program.path}: ${what} must be a list of names`)
  return []
}

function setGroup(name: string, values: Json, program: Program): void {
  const group = groupOf(program.draft, name)
  const { ansible_group_priority: priority, ...others } = values
  if (priority !== undefined)
    group.priority = readPriority(priority, undefined, program.report) ?? group.priority
  setVariables(group.vars, others, name, 'inventory-group-vars', program)
}

function setHost(name: string, values: Json, program: Program): void {
  const host = program.draft.hosts.get(name)
  if (host) setVariables(host.vars, values, name, 'inventory-host-vars', program)
}

function setVariables(
  vars: Map<string, Variable>,
  values: Json,
  owner: string,
  layer: Variable['origin']['layer'],
  program: Program,
): void {
  for (const [name, value] of Object.entries(values)) {
    const problem = foreignVariableProblem(name)
    if (problem)
      fail(
        program,
        `${program.path}: ${JSON.stringify(name)} of ${owner} is not a valid variable name`,
        problem,
      )
    else
      vars.set(name, {
        value: compileValue(value, program),
        origin: { layer, note: `${owner}, from ${program.path}` },
      })
  }
}

/** Wraps a value as data. It may contain vaulted text in Ansible's JSON format. */
function compileValue(value: unknown, { path, files, report }: Program): Compiled {
  const text = JSON.stringify(value)
  if (!text.includes('"__ansible_')) return constant(value)
  const file = withholdValues({ path, text })
  files.adopt?.(file)
  const node = parseYamlData(file, report)
  return node ? compileNode(node, report, { jinja: 'data' }) : constant(null)
}
