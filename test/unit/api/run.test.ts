import { readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { expect, it } from 'vitest'
import { InputError, type RunEvent, run } from '../../../runner/index.js'
import { temporaryFolder } from '../../support/playbook.js'

const inventory = { web: { hosts: { a: null, b: null }, vars: { ansible_connection: 'local' } } }
const root = resolve(import.meta.dirname, '../../..')

it('runs a playbook and an inventory given as objects', async () => {
  const reported: unknown[] = []
  const { exitCode, stats } = await run({
    playbook: [{ hosts: 'web', gather_facts: false, tasks: [{ debug: { msg: '{{ word }}' } }] }],
    inventory,
    limit: 'b',
    extraVars: { word: 'hello' },
    onEvent: (event) => {
      if (event.type === 'host_finished') reported.push(event.result.host, event.result.items[0]?.says)
    },
  })
  expect(exitCode).toBe(0)
  expect(Object.keys(stats)).toEqual(['b'])
  expect(reported).toEqual(['b', 'hello'])
})

it('resolves when hosts fail, and throws on invalid input', async () => {
  const playbook = (task: object) => [{ hosts: 'web', gather_facts: false, tasks: [task] }]
  const { exitCode, stats } = await run({ playbook: playbook({ command: 'false' }), inventory, check: false })
  expect([exitCode, stats.a?.failed]).toEqual([2, 1])
  await expect(run({ playbook: playbook({ comand: 'x' }), inventory })).rejects.toThrow(InputError)
  await expect(run({ playbook: 'nowhere.yaml', inventory })).rejects.toThrow('nowhere.yaml')
  await expect(run({ playbook: playbook({ ping: null }), inventory, forks: 0 })).rejects.toThrow('--forks')
})

it('runs the first example of docs/api.md', async () => {
  const [, example = ''] = /```ts\n([\s\S]*?)```/.exec(readFileSync(join(root, 'docs/api.md'), 'utf8')) ?? []
  const dir = temporaryFolder({
    'site.yaml':
      '- { hosts: all, gather_facts: false, tasks: [{ name: Say it, command: "echo <%= release %>" }] }\n',
    'inventory.yaml': 'all: { hosts: { a: { ansible_connection: local } } }\n',
  })
  const lines: unknown[][] = []
  const file = join(dir, 'example.ts')
  writeFileSync(file, example.replace("'tsplay'", JSON.stringify(join(root, 'runner/index.ts'))))
  const [log, cwd] = [console.log, process.cwd]
  console.log = (...words) => void lines.push(words)
  process.cwd = () => dir
  try {
    await import(file)
  } finally {
    console.log = log
    process.cwd = cwd
  }
  expect(lines).toEqual([['a: Say it'], [0, { a: expect.objectContaining({ ok: 1, changed: 1 }) }]])
})

it('still supports the signature that takes command-line options', async () => {
  const dir = temporaryFolder({
    'play.yaml': '- { hosts: all, gather_facts: false, tasks: [{ ping: }] }\n',
    'inventory.yaml': 'all: { hosts: { a: { ansible_connection: local } } }\n',
  })
  const parts: string[] = []
  const { signal } = new AbortController()
  const stream = { write: (text: string) => void parts.push(text) }
  // Pass only options that existed in the first release.
  const options = {
    playbooks: ['play.yaml'],
    inventories: [join(dir, 'inventory.yaml')],
    limit: undefined,
    check: false,
    diff: false,
    failOnChange: false,
    extraVars: new Map(),
    tags: [],
    skipTags: [],
    startAtTask: undefined,
    step: false,
    forks: 5,
    become: false,
    output: 'jsonl',
    verbosity: 0,
  }
  const context = { stdout: stream, stderr: stream, colour: false, cwd: dir, interrupt: () => undefined }
  const code = await run(options as never, { ...context, stop: signal, abort: signal })
  expect(code).toBe(0)
  const events = parts
    .join('')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as RunEvent)
  expect(events.at(-1)?.type).toBe('run_finished')
})

it('keeps the custom modules of concurrent runs separate', async () => {
  const project = (name: string) =>
    temporaryFolder({
      'library/who.js': `import { defineModule, z } from 'tsplay'
export default defineModule({ name: 'who', doc: { summary: 'Name the project', examples: [] }, args: z.object({}),
  probe: async () => null, diff: () => undefined, apply: async () => ({}), result: () => ({ project: '${name}' }) })`,
      'a.yaml': `[{ who: {}, register: answer }, { assert: { that: "answer.project === '${name}'" } }]`,
      'play.yaml':
        '[{ hosts: a, tasks: [{ pause: { prompt: wait } }, { include_tasks: "<%= inventory_hostname %>.yaml" }] }]',
    })
  // The second run loads its modules while the first one waits for an answer.
  const ask = async () => {
    expect(
      (await run({ cwd: project('two'), playbook: 'play.yaml', inventory, ask: async () => '' })).exitCode,
    ).toBe(0)
    return ''
  }
  expect((await run({ cwd: project('one'), playbook: 'play.yaml', inventory, ask })).exitCode).toBe(0)
})
