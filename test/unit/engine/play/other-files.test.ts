import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { play, temporaryFolder } from '../../../support/playbook.js'

/** A module that pretends to write a file, and logs each probe and apply on the host. */
const write = `const { defineModule, z } = require('tsplay')
const note = (host, log, word) => host.run({ body: 'printf "%s\\\\n" "$word" >>"$log"', vars: { log, word } })
exports.write = defineModule({
  name: 'write',
  doc: { summary: 'Write a file', examples: [] },
  args: z.strictObject({ path: z.string(), log: z.string(), change: z.boolean().default(true), more: z.boolean().default(false) }),
  canPrefetch: true,
  async probe(host, { path, log }) {
    await note(host, log, path.split('/').at(-1))
    return path
  },
  diff: ({ change }, path) => (change ? { summary: ['write ' + path], data: path } : undefined),
  filesRead: (path) => (path.endsWith('link') ? undefined : [path]),
  filesWritten: ({ data }) => (data.endsWith('more') ? undefined : [data]),
  async apply(host, { log }, { data }) {
    await note(host, log, '+' + data.split('/').at(-1))
    return {}
  },
})`

/** Runs the tasks and returns the log: `a` means that file a was probed, `+a` that it was written. */
async function runAndReadLog(...tasks: string[]): Promise<string> {
  const dir = temporaryFolder({ 'library/write.js': write, here: '' })
  const log = join(dir, 'log')
  const { stderr, stats } = await play(
    `- hosts: web\n  gather_facts: false\n  module_defaults: { write: { log: ${log} } }\n  tasks:\n${tasks.map((task) => `    - ${task}\n`).join('')}`,
    { dir },
  )
  expect(stderr).toBe('')
  expect(stats.h1).toMatchObject({ ok: tasks.length, failed: 0 })
  return readFileSync(log, 'utf8').trim().split('\n').join(' ')
}

const writeTasks = (...names: string[]) => names.map((name) => `write: { path: /nowhere/${name} }`)

it('keeps a prefetched probe when other files are written', async () => {
  expect(await runAndReadLog(...writeTasks('a', 'b', 'c', 'd'))).toBe('a b c d +a +b +c +d')
})

it('probes a file again after it was written', async () => {
  expect(await runAndReadLog(...writeTasks('a', 'b', 'a', 'A'))).toBe('a b a A +a +b a +a A +A')
})

it('probes again after a write if it cannot determine which files a task accesses', async () => {
  expect(await runAndReadLog(...writeTasks('a', 'link', 'b'))).toBe('a link b +a link +link +b')
  expect(await runAndReadLog(...writeTasks('more', 'a'))).toBe('more a +more a +a')
  expect(await runAndReadLog(...writeTasks('passwd', 'a'))).toBe('passwd a +passwd a +a')
  expect(await runAndReadLog('write: { path: /etc/passwd }', ...writeTasks('a'))).toBe(
    'passwd a +passwd a +a',
  )
})

it('probes again after writing a file that also exists on the controller', async () => {
  const writeInProject = 'write: { path: "<%= playbook_dir %>/here" }'
  expect(await runAndReadLog(writeInProject, ...writeTasks('a'))).toBe('here a +here a +a')
})

it('keeps the prefetched probes of loop items when other files are written', async () => {
  const loop = (items: string) => `write: { path: "/nowhere/<%= item %>" }\n      loop: ${items}`
  expect(await runAndReadLog(loop('[a, b, c]'))).toBe('a b c +a +b +c')
  expect(await runAndReadLog(loop('[a, b, a, c]'))).toBe('a b a c +a +b a +a c +c')
  expect(await runAndReadLog(`${loop('[a, x, c]')}\n      when: item !== 'x'`)).toBe('a c +a +c')
  expect(await runAndReadLog(loop('[a]'), ...writeTasks('b', 'a'))).toBe('a b a +a +b a +a')
})
