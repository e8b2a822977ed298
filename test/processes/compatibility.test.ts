import { cpSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { withExtraVars } from '../../runner/app/options/extra-vars.js'
import { parseOptions } from '../../runner/cli/parse-options.js'
import { type AppOptions, exitCodes, run } from '../../runner/index.js'
import { type ArgumentOption, checkOption } from '../../runner/modules/control/validate-argument-spec.js'
import { diskFiles } from '../../runner/syntax/files.js'
import { optionsOf, shippedRoles } from '../../scripts/docs/roles.js'
import { play, temporaryFolder } from '../support/playbook.js'

/** Fixtures written for commit 68c8ba1, with the output of that commit in expected.json. */
const recorded = resolve(import.meta.dirname, '../recorded/compatibility')
const read = (name: string): string => readFileSync(join(recorded, name), 'utf8')
const expected = JSON.parse(read('expected.json')) as {
  readonly play: readonly string[]
  readonly configuration: readonly string[]
  readonly options: readonly { readonly args: readonly string[]; readonly options: Record<string, unknown> }[]
}

function copyFixture(): string {
  const dir = temporaryFolder()
  cpSync(recorded, dir, { recursive: true })
  return dir
}

/** The options of the first release. Options added since must stay optional. */
const firstOptions: AppOptions = {
  playbooks: ['play.yaml'],
  inventories: ['h1,'],
  limit: undefined,
  check: false,
  diff: false,
  failOnChange: false,
  extraVars: new Map(),
  tags: [],
  skipTags: [],
  startAtTask: undefined,
  step: false,
  forceHandlers: false,
  forks: 5,
  user: undefined,
  connection: 'local' as string,
  privateKey: undefined,
  askPass: false,
  connectionPasswordFile: undefined,
  sshCommonArgs: undefined,
  sshExtraArgs: undefined,
  connectTimeoutMs: undefined,
  hostKeyPolicy: undefined,
  become: false,
  becomeUser: undefined,
  becomeMethod: undefined as string | undefined,
  askBecomePass: false,
  becomePasswordFile: undefined,
  lockWaitSeconds: 30,
  journal: undefined,
  syntaxCheck: false,
  listHosts: false,
  listTasks: false,
  listTags: false,
  output: 'plain',
  verbosity: 0,
  version: false,
  help: false,
  warnings: [],
}

describe('compatibility with the first release', () => {
  it('runs a playbook with a role and a custom module', async () => {
    const ran = await play(read('play.yaml'), { dir: copyFixture() })
    expect([...ran.messages, `exit ${ran.exitCode}`]).toEqual(expected.play)
  })

  it('generates the same node configuration from an inventory that sets all role variables', async () => {
    const files = { 'inventory.yaml': read('inventory.yaml') }
    const ran = await play(read('configuration.yaml'), { dir: copyFixture(), files, args: ['-c', 'local'] })
    expect([...ran.messages, `exit ${ran.exitCode}`]).toEqual(expected.configuration)
  })

  it('still accepts every role variable in that inventory', () => {
    const roles = shippedRoles()
    const options = new Map<string, ArgumentOption>(roles.flatMap((role) => Object.entries(optionsOf(role))))
    const { k3s_cluster } = parse(read('inventory.yaml'))
    const variables = Object.entries(k3s_cluster.vars).filter(([name]) => !name.startsWith('ansible_'))
    expect(variables.length).toBeGreaterThan(100)
    const problems = variables.flatMap(([name, value]) => {
      const option = options.get(name)
      return option ? (value === null ? [] : checkOption(name, option, value)) : [`${name} is gone`]
    })
    expect(problems).toEqual([])
  })

  it.each(expected.options)('parses the options $args', ({ args, options }) => {
    const parsed = parseOptions(args)
    expect({
      ...parsed,
      extraVars: Object.fromEntries(withExtraVars(parsed, diskFiles()).extraVars),
    }).toMatchObject(options)
  })

  it('accepts the original options of the TypeScript API', async () => {
    const dir = copyFixture()
    let text = ''
    const stdout = { write: (chunk: string) => (text += chunk) }
    const neverAborted = new AbortController().signal
    const context = { stdout, stderr: stdout, colour: false, cwd: dir, interrupt: () => undefined }
    const code = await run(firstOptions, {
      ...context,
      stop: neverAborted,
      abort: neverAborted,
      rewriteHints: (line) => `[${line}]`,
    })
    expect(text).toMatch(/\[.*given 4.*\]/)
    expect(code).toBe(exitCodes.ok)
  })

  it.each([
    ["Buffer.from('disk full')", 'disk full'],
    ["new Error('disk full', { cause: 'ENOSPC' })", 'Error: disk full'],
    ["[Buffer.from('disk'), 28]", 'disk,28'],
  ])('reports the text of ModuleFailure(%s)', async (reason, text) => {
    const module = `import { defineControl, ModuleFailure, z } from 'tsplay'
export default defineControl({ name: 'broken', doc: { summary: 'Fail', examples: [] }, args: z.strictObject({}), run() { throw new ModuleFailure(${reason}) } })`
    const playbook = `- hosts: h1
  gather_facts: false
  tasks:
    - { broken: {}, ignore_errors: true, register: result }
    - debug: { msg: <%= result.msg %> }
`
    expect((await play(playbook, { files: { 'library/broken.js': module } })).messages).toContain(
      `h1: ${text}`,
    )
  })

  it('validates a backup and finds its data', async () => {
    const dir = copyFixture()
    const playbook = `- hosts: server-1
  connection: local
  gather_facts: true
  vars: { backup: "${dir}/backup" }
  tasks:
    - include_role: { name: k3s_restore, tasks_from: backup.yaml, public: true }
    - debug: { msg: "<%= k3s_restore_data %> <%= k3s_restore_manifest.version %>" }
`
    const files = { 'inventory.yaml': read('inventory.yaml') }
    const ran = await play(playbook, { dir, files, args: ['-c', 'local'] })
    expect(ran.messages).toEqual(['server-1: snapshot v1.34.2+k3s1'])
  })
})
