import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { planMarkdown } from '../../../runner/app/plan/text.js'
import { runApp } from '../../../runner/app/run.js'
import { playbookRun } from '../../../runner/cli/commands/playbook.js'
import { playbookCommand } from '../../../runner/cli/playbook-commands.js'
import { temporaryFolder } from '../../support/playbook.js'

afterEach(() => void vi.unstubAllEnvs())

async function tsplay(cwd: string, name: string, ...words: string[]) {
  const printed = { stdout: '', stderr: '' }
  const stream = (key: keyof typeof printed) => ({ write: (text: string) => (printed[key] += text) })
  const { signal } = new AbortController()
  const { options } = playbookRun(playbookCommand(name)!, ['-i', join(cwd, 'inventory.yaml'), ...words], cwd)
  const context = {
    stdout: stream('stdout'),
    stderr: stream('stderr'),
    colour: false,
    cwd,
    interrupt: () => undefined,
  }
  vi.stubEnv('GITHUB_ACTIONS', '')
  return { code: await runApp(options, { ...context, stop: signal, abort: signal }), ...printed }
}

const project = (tasks: string, files: Record<string, string> = {}) =>
  temporaryFolder({
    'inventory.yaml': 'all: { hosts: { a: {}, b: {} }, vars: { ansible_connection: local } }\n',
    'apply.yaml': '- { name: Set up the shop, hosts: all, gather_facts: false, roles: [shop] }\n',
    'roles/shop/tasks/main.yaml': tasks,
    ...files,
  })

it("the plan names the changes of a user's role, and lists no task", async () => {
  const host = temporaryFolder({ old: '', kept: 'one' })
  const cwd = project(`
- { name: Write, copy: { content: two, dest: "${host}/<%= item %>" }, loop: [new, kept] }
- { name: Clean up, file: { path: ${host}/old, state: absent }, when: inventory_hostname === 'b' }
- { name: Store, copy: { content: hunter2hunter2, dest: ${host}/key }, no_log: true }
- { name: Hide, copy: { content: x, dest: "${host}/<%= 'hunter' + 2 %>" }, no_log: true }
- { name: Migrate, command: 'true', register: migrated }
- { name: Report, command: 'true', when: migrated.stdout === '' }
- { name: Warn, debug: { msg: mind the gap } }
`)
  const { code, stdout } = await tsplay(cwd, 'plan')
  expect([code, stdout.replaceAll(host, '')]).toEqual([
    0,
    `PLAN
a, b
  + create /new (shop : Write)
  ~ change /kept (shop : Write)
  + create /key (shop : Store)
  ~ shop : Hide
  ~ shop : Migrate: run true
  ? shop : Report
b
  - remove /old (shop : Clean up)
Notes on a, b
  mind the gap
2 to create, 3 to change, 1 to delete, 1 unknown.
`,
  ])
  expect((await tsplay(cwd, 'plan', '--output', 'jsonl')).stdout).not.toContain('hunter2')
  expect((await tsplay(cwd, 'plan', '-v')).stdout).toContain('▶ Set up the shop')
  expect((await tsplay(cwd, 'plan', '--diff')).stdout).toContain('+two')
  expect((await tsplay(cwd, 'plan', '--markdown', '-')).stdout).toMatch(
    /^### Plan: 2 to create.*\n\n```diff\n {2}a, b\n\+ +create /,
  )
})

it('a step alone is applied, and the run names it', async () => {
  const cwd = project(`
- set_summary: { title: Plan, lines: [], outline: { steps: ['restart a, b'], risks: [the shop is down] } }
- set_fact: { tsplay_step: [restart, <%= inventory_hostname %>] }
`)
  expect((await tsplay(cwd, 'apply', '--yes')).stdout).toMatch(
    /^PLAN\nSteps\n {2}1\. restart a, b\nLosses and outages\n {2}! the shop is down\n.*; 1 step\.\n✔ restart a, b .*\nDone in /,
  )
})

it('the real run reads the host again', async () => {
  const host = temporaryFolder({ value: 'old' })
  const cwd =
    project(`- { inspect: { script: 'echo >>${host}/reads; cat ${host}/value' }, run_once: true, register: found }
- copy: { content: <%= found.stdout %>, dest: ${host}/copy }
`)
  const { code } = await tsplay(cwd, 'apply', '--yes')
  const text = (name: string) => readFileSync(join(host, name), 'utf8')
  expect([code, text('reads').length, text('copy')]).toEqual([0, 2, 'old'])
})

it('a failed check saves no plan', async () => {
  const cwd = project('- fail: { msg: broken }')
  expect(await tsplay(cwd, 'plan', '--out', 'plan.json')).toMatchObject({
    code: 2,
    stdout: expect.stringContaining('broken'),
  })
  expect(existsSync(join(cwd, 'plan.json'))).toBe(false)
})

it.each([
  ['missing/plan.json', 'there is no directory'],
  ['roles', 'is not a regular file'],
])('--out %s is refused before connecting', async (path, reason) => {
  await expect(tsplay(project('- fail: {}'), 'plan', '--out', path)).rejects.toThrow(reason)
})

it('the Markdown marks no line of a message as a change', async () => {
  const cwd = project('- debug: { msg: ["- x", "+ y", "! z\\n- w"] }\n- command: "true"')
  const { stdout } = await tsplay(cwd, 'plan', '--markdown', '-')
  expect([stdout.includes('    - x\n'), stdout.match(/^[-+~!]/gm)]).toEqual([true, ['~']])
})

it("a module's action decides the mark, not its words, and no cover hides its loss", async () => {
  const summary = [
    'delete nothing',
    { action: 'delete', verb: 'tidy', subject: '/a' },
    { action: 'delete', subject: '/covered', loss: 'the orders are lost' },
  ]
  const cwd = project(
    "- disk: {}\n- set_summary: { title: Plan, lines: [], outline: { changes: [{ mark: +, text: own }], covers: [{ pattern: '^shop disk: delete /cov' }] } }",
    {
      'roles/shop/library/disk.ts': `import { defineModule, z } from 'tsplay'
export default defineModule({ name: 'disk', doc: { summary: 'Change', examples: [] }, args: z.strictObject({}),
  probe: async () => null, diff: () => ({ summary: ${JSON.stringify(summary)} }), apply: async () => ({}) })`,
    },
  )
  expect((await tsplay(cwd, 'plan')).stdout).toBe(`PLAN
  + own
a, b
  ~ delete nothing (shop : disk)
  - tidy /a (shop : disk)
Losses and outages
  ! a, b: the orders are lost
1 to create, 1 to change, 1 to delete.
`)
  expect((await tsplay(cwd, 'plan', '--output', 'jsonl')).stdout).toContain(
    '"summary":["delete nothing","tidy /a","delete /covered"]',
  )
})

it('text of a host cannot end the block of the Markdown', () => {
  expect(planMarkdown([{ text: '````' }, { text: 'No changes.' }])).toBe(
    '### Plan: No changes.\n\n`````diff\n  ````\n`````\n',
  )
})

describe('a saved plan', () => {
  const secretManifest = (value: string) => `kind: Secret\nstringData: { db: ${value} }\n`

  /** Saves a plan, and returns a second checkout. The hosts have no key if `key` is empty. */
  async function save(key: string) {
    vi.stubEnv('SHOP_PASSWORD', 'first-secret')
    const host = temporaryFolder({ key, page: 'old' })
    const checkout = () =>
      project(
        `
- { inspect: { script: cat ${host}/key }, register: found, no_log: true }
- { set_fact: { tsplay_plan_key: <%= found.stdout %> }, no_log: true }
- set_fact: { manifest: "<%= readFile(playbook_dir + '/secret.yaml') %>" }
- copy: { src: "<%= playbook_dir %>/page", dest: ${host}/page }
- copy: { content: "<%= new Date().toISOString() %> <%= playbook_dir %>", dest: ${host}/origin }
- { copy: { content: "<%= env('SHOP_PASSWORD') %>", dest: ${host}/password }, no_log: true }
`,
        {
          page: 'new',
          'secret.yaml': secretManifest('one'),
          'group_vars/all.yaml': 'size: 1\ndb_password: one\n',
        },
      )
    const [file, cwd] = [join(host, 'plan.json'), checkout()]
    const { code, stdout } = await tsplay(checkout(), 'plan', '--out', file)
    expect(code, stdout).toBe(0)
    return {
      host,
      cwd,
      file,
      stdout,
      apply: (...words: string[]) => tsplay(cwd, 'apply', '--plan', file, '--forks', '1', ...words),
    }
  }

  const stamp = (shiftMs: number) => new Date(Date.now() + shiftMs).toISOString().slice(0, 19)

  it.each([
    ['tags', () => ['20250101-0900', '20241130-1745'], 3],
    ['Unix times', () => ['1735722000', '1735722001'], 3],
    ['tags of this moment', () => [stamp(0), stamp(1000)], 3],
    ['one tag of this moment', () => Array(2).fill(stamp(0)), 0],
  ])('compares values that look like times: %s', async (_, values, code) => {
    const [approved, applied] = values()
    const host = temporaryFolder()
    const cwd = project(
      `- copy: { content: "shop:<%= env('TAG') %> <%= Date.now() %>", dest: ${host}/image }\n  run_once: true\n`,
    )
    vi.stubEnv('TAG', approved)
    await tsplay(cwd, 'plan', '--out', `${host}/plan`)
    expect(readFileSync(`${host}/plan`, 'utf8')).toContain('the roles and playbooks of tsplay')
    vi.stubEnv('TAG', applied)
    expect(await tsplay(cwd, 'apply', '--plan', `${host}/plan`)).toMatchObject({ code })
    expect(existsSync(`${host}/image`)).toBe(code === 0)
  })

  it.each(['key-of-the-hosts', ''])('applies once from another checkout, with the key "%s"', async (key) => {
    const { host, file, stdout, apply } = await save(key)
    expect(stdout.includes('does not compare secrets')).toBe(key === '')
    expect(readFileSync(file, 'utf8')).not.toMatch(/first-secret|key-of-the-hosts/)
    expect(await apply()).toMatchObject({ code: 0, stderr: '' })
    expect(readFileSync(join(host, 'page'), 'utf8')).toBe('new')
    expect((await apply()).code).toBe(3)
  })

  it.each([
    ['key-of-the-hosts', 'cwd', 'page', 'edited', 'different: the content of "change'],
    ['key-of-the-hosts', 'cwd', 'secret.yaml', secretManifest('two'), 'different: the file secret.yaml'],
    ['key-of-the-hosts', 'host', 'page', 'theirs', 'different: the content of "change'],
    ['key-of-the-hosts', 'host', 'key', 'key-of-other-hosts', 'another identity'],
    ['', 'host', 'key', 'key-of-the-hosts', 'another identity'],
    ['', 'cwd', 'page', 'edited', 'different: the content of "change'],
    [
      '',
      'cwd',
      'group_vars/all.yaml',
      'size: 2\ndb_password: one\n',
      'different: the file group_vars/all.yaml',
    ],
  ] as const)(
    'with the key "%s", is refused after an edit of %s/%s',
    async (key, place, name, text, reason) => {
      const saved = await save(key)
      writeFileSync(join(saved[place], name), text)
      expect(await saved.apply()).toMatchObject({ code: 3, stderr: expect.stringContaining(reason) })
      expect(existsSync(join(saved.host, 'origin'))).toBe(false)
    },
  )

  it('is refused with another option, or another secret of the environment', async () => {
    const { apply } = await save('key-of-the-hosts')
    expect(await apply('--prune')).toMatchObject({
      code: 3,
      stderr: expect.stringContaining('new: the option prune_nodes'),
    })
    vi.stubEnv('SHOP_PASSWORD', 'second-secret')
    expect(await apply()).toMatchObject({ code: 3, stderr: expect.stringMatching(/different: .*password/) })
  })

  it('without a key, does not depend on any secret', async () => {
    const { cwd, file } = await save('')
    vi.stubEnv('SHOP_PASSWORD', 'second-secret')
    writeFileSync(join(cwd, 'secret.yaml'), secretManifest('two'))
    writeFileSync(join(cwd, 'group_vars/all.yaml'), 'size: 1\ndb_password: two\n')
    await tsplay(cwd, 'plan', '--out', 'second.json')
    expect(readFileSync(join(cwd, 'second.json'), 'utf8')).toBe(readFileSync(file, 'utf8'))
  })

  it.each([
    ['{"tsplay_plan": 2}', 'is from a newer tsplay'],
    ['{"tsplay_plan": 1, "lines": [', 'is not a saved plan'],
  ])('is refused before connecting if it has %s', async (text, reason) => {
    await expect(tsplay(project('- fail: {}', { saved: text }), 'apply', '--plan', 'saved')).rejects.toThrow(
      reason,
    )
  })
})

it('-o json prints only the plan, without secrets, and nothing after a failure', async () => {
  const host = temporaryFolder({ old: '' })
  const cwd = project(`
- { set_fact: { word: hunter2hunter2 }, no_log: true }
- { name: Clean up, file: { path: ${host}/old, state: absent } }
- debug: { msg: the word is <%= word %> }
- { fail: { msg: broken }, when: vars.breaks !== undefined }
`)
  const { code, stdout } = await tsplay(cwd, 'plan', '-o', 'json', '-v', '--fail-on-change')
  expect([code, existsSync(`${host}/old`)]).toEqual([3, true])
  expect(JSON.parse(stdout)).toMatchObject({
    changed: true,
    changes: [{ action: 'delete', text: expect.stringContaining(`${host}/old`), hosts: ['a', 'b'] }],
    notes: [{ text: 'the word is ***' }],
  })
  expect(await tsplay(cwd, 'plan', '-o', 'json', '-e', 'breaks=1')).toMatchObject({ code: 2, stdout: '' })
  await expect(tsplay(cwd, 'plan', '-o', 'json', '--markdown', '-')).rejects.toThrow(
    'cannot be used together',
  )
})
