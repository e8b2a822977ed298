import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { parse, stringify } from 'yaml'
import { argumentsOf } from '../../../runner/modules/kit/doc.js'
import type { AnyModule } from '../../../runner/modules/kit/module.js'
import { unsupportedReason } from '../../../runner/modules/kit/unsupported-arguments.js'
import { moduleAliases } from '../../../runner/modules/registry.js'
import { type Lab, openLab } from '../../lab/lab.js'
import { connectLabHost, type LabModuleHost } from '../../lab/modules/hosts.js'
import { ourLabDir } from '../../lab/ours.js'
import { program } from '../../lab/program.js'
import { isRecording, Recording } from '../../support/ansible/recording.js'
import { controlModules, findModule, modules } from '../../support/library.js'

interface ComparisonCase {
  readonly name: string
  readonly setup?: string
  readonly task: Readonly<Record<string, unknown>>
  readonly state?: string
  readonly returns?: readonly string[]
  /** The expected differences, each with its reason. docs/ansible-differences.md documents them. */
  readonly differs?: Readonly<Record<string, string>>
}

/** A task's outcome: `changed`, `failed`, `again` (changed on a second run), the `returns` fields and the `state` output. */
type Outcome = Readonly<Record<string, unknown>>
type Result = Readonly<Record<string, unknown>> & { readonly changed?: boolean; readonly failed?: boolean }

const cases: ComparisonCase[] = parse(readFileSync(join(import.meta.dirname, 'ansible-cases.yaml'), 'utf8'))
/** Ansible's host is only used by `npm run record`. */
const hostByTool = { ansible: 'server-1', tsplay: 'server-2' } as const
type Tool = keyof typeof hostByTool
const tools: readonly Tool[] = isRecording ? ['ansible', 'tsplay'] : ['tsplay']
const recording = new Recording<Outcome>('modules')

const home = '/srv/twin'
const root = mkdtempSync(join(tmpdir(), 'tsplay-twins-'))
let outcomes: readonly Outcome[] = []
let lab: Lab
let web: Server
const hosts = {} as Record<Tool, LabModuleHost>

const sh = async (tool: Tool, program: string) => {
  const script = { body: 'exec sh -c "$program" 2>&1', vars: { program }, timeoutMs: 200_000 }
  return (await hosts[tool].run(script)).stdout.toString()
}

function startWeb(): Server {
  const pages: Record<string, [string, string]> = {
    '/one': ['text/plain', 'foo'],
    '/json': ['application/json', '{"a":[1]}'],
  }
  return createServer((request, response) => {
    const [type, body] = pages[request.url ?? ''] ?? ['text/plain', 'nothing here']
    response.writeHead(request.url! in pages ? 200 : 404, { 'Content-Type': type }).end(body)
  }).listen(0, '0.0.0.0')
}

const setups = cases.map(({ setup = ':' }, at) => {
  const dir = `${home}/${at}`
  return `mkdir -p ${dir} && cd ${dir} && (\n${setup}\n) || echo "setup ${at} failed"`
})

/** Returns a script that prints the output of `state`, then the metadata, checksums and symlink targets of the case's files. */
const fingerprint = ({ state = ':' }: ComparisonCase, at: number) => `cd ${home}/${at} || exit
(
${state}
) 2>&1
find . -exec stat -c '%n %F %a %U %G' {} + | sort
find . -type f -exec sha256sum {} + | sort
find . -type l -exec readlink {} + | sort
echo "=== end"
`

beforeAll(async () => {
  lab = openLab(ourLabDir())
  web = startWeb()
  await Promise.all(tools.map((tool) => prepare(tool, tool === 'ansible' ? ['python3', 'python3-apt'] : [])))
  writeController()
})
afterAll(async () => {
  web?.close()
  for (const host of Object.values(hosts)) await host.close()
  rmSync(root, { recursive: true, force: true })
  // The cases change the host name, among other things, and later test files use these hosts.
  await Promise.all(Object.values(hostByTool).map((host) => lab.fresh(host)))
})

async function prepare(tool: Tool, packages: readonly string[]) {
  await lab.fresh(hostByTool[tool])
  await lab.install(hostByTool[tool], 'curl', 'iptables')
  hosts[tool] = await connectLabHost(lab, hostByTool[tool])
  const wanted = ['unzip', 'xz-utils', 'cron', 'git', ...packages].join(' ')
  const output = await sh(
    tool,
    `export DEBIAN_FRONTEND=noninteractive
apt-get -qq update && apt-get -qq install -y --no-install-recommends ${wanted} >/dev/null && echo ready`,
  )
  expect(output).toContain('ready')
  expect(await sh(tool, `umask 022\n${setups.join('\n')}`)).toBe('')
}

function writeController() {
  for (const tool of tools) {
    mkdirSync(join(root, tool, 'files/tree/sub'), { recursive: true })
    mkdirSync(join(root, tool, 'templates'))
    mkdirSync(join(root, tool, 'vars'))
    writeFileSync(join(root, tool, 'vars/twin.yaml'), 'twin_v: [1]\n')
    writeFileSync(join(root, tool, 'files/run.sh'), '#!/bin/sh\nprintf "%s\\n" "$@"\n')
    writeFileSync(join(root, tool, 'files/one.txt'), 'one\n')
    writeFileSync(join(root, tool, 'files/tree/a'), 'a')
    writeFileSync(join(root, tool, "files/tree/sub/it's"), 'b')
    writeFileSync(join(root, tool, 'templates/plain.txt'), 'plain\ntext\n')
    writeFileSync(join(root, tool, 'files/tree.tgz'), archive)
    chmodSync(join(root, tool), 0o755)
  }
}

/** A tarball with one directory and one file in it, both owned by root. */
const archive = Buffer.from(
  'H4sIAAAAAAACA+3RTQqEMAxA4RwlN7CV1p5HBgfdqNTq+ZXZOfizsiC8b5NAsntjIY8zm+D9b27+58EegneiXjKYp1RHVYnDkK7+7u4vNRbfLP0r587722rf3xpbWlFD/8d1vaa20Tp+2m5pBAAAAAAAAAAAAAAAAMCLrJJaPrMAKAAA',
  'base64',
)

function playOf(tool: Tool, wanted: readonly number[]): unknown {
  const { port } = web.address() as AddressInfo
  const { address } = lab.hosts.find(({ name }) => name === hostByTool[tool])!
  const gateway = address.replace(/\.\d+$/, '.1')
  const expandPlaceholders = (text: string, at: number) =>
    text
      .replaceAll('$DIR', `${home}/${at}`)
      .replaceAll('$URL', `http://${gateway}:${port}`)
      .replaceAll('$ADDRESS', address)
      .replaceAll('$FETCH', join(root, tool, 'fetched', `${at}`))
  const tasks = wanted.map((at) => ({
    name: cases[at]!.name,
    ...(JSON.parse(expandPlaceholders(JSON.stringify(cases[at]!.task), at)) as object),
    register: `r${at}`,
    ignore_errors: true,
  }))
  const all = wanted.map((at) => `r${at}`).join(', ')
  const saveResultsTask = {
    name: 'keep the results',
    copy: {
      content: tool === 'ansible' ? `{{ [${all}] | to_json }}` : `<%= JSON.stringify([${all}]) %>`,
      dest: join(root, tool, 'results.json'),
    },
    delegate_to: 'localhost',
    become: false,
    vars: { ansible_connection: 'local' },
  }
  return [
    {
      name: 'twins',
      hosts: hostByTool[tool],
      gather_facts: false,
      become: true,
      tasks: [...tasks, saveResultsTask],
    },
  ]
}

const valueAtPath = (value: unknown, key: string): unknown =>
  key.split('.').reduce<unknown>((part, name) => (part as Record<string, unknown> | undefined)?.[name], value)

/** Runs all cases, then reruns those that changed something and should be idempotent. */
async function run(tool: Tool): Promise<Outcome[]> {
  const first = await play(
    tool,
    cases.map((_, at) => at),
  )
  const program = cases.map((one, at) => `(${fingerprint(one, at)})`).join('\n')
  const states = (await sh(tool, program)).split('=== end\n')
  const rerunCases = [...first].flatMap(([at, { changed, failed }]) => {
    const isCommand = Object.keys(cases[at]!.task).some((key) =>
      ['command', 'shell', 'raw', 'script'].includes(key),
    )
    return changed && !failed && !isCommand ? [at] : []
  })
  const again = await play(tool, rerunCases)
  return cases.map(({ returns = [] }, index) => {
    const result = first.get(index)!
    return {
      changed: result.changed ?? false,
      failed: result.failed ?? false,
      again: again.get(index)?.changed ?? false,
      state: states[index]!,
      ...Object.fromEntries(returns.map((key) => [key, valueAtPath(result, key)])),
    }
  })
}

async function play(tool: Tool, wanted: readonly number[]): Promise<ReadonlyMap<number, Result>> {
  writeFileSync(join(root, tool, 'play.yaml'), stringify(playOf(tool, wanted)))
  const [command, ...args] =
    tool === 'ansible' ? ['ansible-playbook'] : [process.execPath, program, '--output', 'plain']
  const env = {
    ...process.env,
    ANSIBLE_PIPELINING: '1',
    ANSIBLE_NOCOLOR: '1',
    ANSIBLE_PYTHON_INTERPRETER: '/usr/bin/python3',
  }
  const child = spawn(command!, [...args, '-i', lab.inventoryPath, join(root, tool, 'play.yaml')], {
    env,
    cwd: join(root, tool),
  })
  let output = ''
  child.stdout.on('data', (chunk) => (output += chunk))
  child.stderr.on('data', (chunk) => (output += chunk))
  const [code] = await once(child, 'close')
  if (code !== 0) throw new Error(`${tool} ended with ${code}\n${output.slice(-4000)}`)
  const results: Result[] = JSON.parse(readFileSync(join(root, tool, 'results.json'), 'utf8'))
  return new Map(wanted.map((at, position) => [at, results[position]!]))
}

/** The modules shared with ansible-core that no case compares, each with the reason and the test that covers it. */
const notCompared: Readonly<Record<string, string>> = {
  apt_key: 'it keeps keys in a file of their own, without apt-key: test/cases/apt_key',
  pip: 'Debian’s pip brings a compiler along: pip.test.ts',
  async_status: 'it asks for a job that another task started: test/lab/engine/async.test.ts',
  dnf: 'Ansible’s needs Python’s dnf, which Debian’s has no repository for: packages.test.ts',
  yum: 'another name of dnf',
  dnf5: 'another name of dnf',
  deb822_repository: 'Ansible’s needs Python’s debian: test/cases/deb822_repository',
  gather_facts: 'another name of setup',
  systemd_service: 'another name of systemd',
  reboot: 'the twins share what comes after: system.test.ts',
  rpm_key: 'rpm of Debian trusts no key that Ansible’s would read: packages.test.ts',
  package_facts: 'what it finds are facts: test/unit/modules/facts/installed.test.ts',
  service_facts: 'as package_facts',
  getent: 'as package_facts',
  setup: 'facts have other names on purpose: docs/ansible-differences.md',
}

/** Returns Ansible's argument names for each module that both tools have. */
function ansibleArguments(): Record<string, readonly string[]> {
  const tsplayModules = [
    ...Object.keys(modules),
    ...Object.keys(moduleAliases),
    ...Object.keys(controlModules),
  ]
  const names = tsplayModules.map((name) => `ansible.builtin.${name}`)
  const { stdout } = spawnSync('ansible-doc', ['-j', ...names], {
    encoding: 'utf8',
    env: { ...process.env, ANSIBLE_NOCOLOR: '1' },
  })
  interface Options {
    readonly [name: string]: { readonly aliases?: readonly string[] }
  }
  const docs: Record<string, { readonly doc: { readonly options?: Options } }> = JSON.parse(
    stdout.slice(stdout.indexOf('{')),
  )
  return Object.fromEntries(
    Object.entries(docs).map(([name, { doc }]) => [
      name.replace(/^ansible\.builtin\./, ''),
      Object.entries(doc.options ?? {}).flatMap(([option, { aliases = [] }]) => [option, ...aliases]),
    ]),
  )
}

/** The names that ansible-doc uses for free-form arguments. */
const freeFormNames = new Set(['free_form', 'free-form', 'key_value'])

describe('modules shared with ansible-core', () => {
  const argumentRecording = new Recording<Record<string, readonly string[]>>('module-arguments')
  if (isRecording) argumentRecording.write([['all', '', ansibleArguments()]])
  const ansibleOptions = new Map(Object.entries(argumentRecording.answer('all', '')))

  test('every module is compared or has a documented exemption', () => {
    expect(ansibleOptions.size).toBeGreaterThan(45)
    const compared = new Set(cases.flatMap(({ task }) => Object.keys(task)))
    expect([...ansibleOptions.keys()].filter((name) => compared.has(name) === name in notCompared)).toEqual(
      [],
    )
  })

  test('every argument is accepted or rejected with a suggested alternative', () => {
    const unknown = [...ansibleOptions].flatMap(([name, options]) => {
      const module = findModule(name) ?? controlModules[name]!
      const supported = new Set(argumentsOf(module as AnyModule).map((row) => row.name))
      for (const alias of Object.keys(('aliases' in module && module.aliases) || {})) supported.add(alias)
      return options
        .filter((option) => !supported.has(option) && !freeFormNames.has(option))
        .filter((option) => unsupportedReason(module.name, option) === undefined)
        .map((option) => `${name}: ${option}`)
    })
    expect(unknown).toEqual([])
  })
})

test('runs all cases twice', { timeout: 900_000 }, async () => {
  const [mine, theirs] = await Promise.all(tools.toReversed().map(run))
  outcomes = mine!
  if (theirs) recording.write(cases.map((one, index) => [one.name, one, theirs[index]!]))
})

describe.each(cases.map((one, index) => ({ name: one.name, one, index })))('$name', ({ one, index }) => {
  test('matches Ansible', () => {
    const [mine, theirs] = [{ ...outcomes[index] }, { ...recording.answer(one.name, one) }]
    for (const [key, why] of Object.entries(one.differs ?? {})) {
      expect(mine[key], `${key} is said to differ: ${why}`).not.toEqual(theirs[key])
      delete mine[key]
      delete theirs[key]
    }
    // JSON has no undefined.
    expect(JSON.parse(JSON.stringify(mine))).toEqual(theirs)
  })
})
