import { expect, it } from 'vitest'
import { runApp } from '../../../runner/app/run.js'
import { playbookRun } from '../../../runner/cli/commands/playbook.js'
import { playbookCommand } from '../../../runner/cli/playbook-commands.js'
import { temporaryFolder } from '../../support/playbook.js'

async function status(words: string[], ...tasks: object[]) {
  const cwd = temporaryFolder({
    'status.yaml': JSON.stringify([{ hosts: 'all', gather_facts: false, tasks }]),
  })
  const { options } = playbookRun(playbookCommand('status')!, ['-i', 'localhost,', ...words], cwd)
  const texts = { out: '', err: '' }
  const stream = (name: keyof typeof texts) => ({ write: (text: string) => (texts[name] += text) })
  const { signal } = new AbortController()
  const context = { colour: false, cwd, stop: signal, abort: signal, interrupt: () => undefined }
  const code = await runApp(options, { ...context, stdout: stream('out'), stderr: stream('err') })
  return { code, ...texts }
}

const result = { set_summary: { title: 'Result', lines: ['table'], data: [] } }
const message = { debug: { msg: 'note' } }
const failure = { fail: { msg: 'broken' } }

it.each([
  [[], 'table\n'],
  [['-v'], 'table\n'],
  [['-o', 'json'], '[]\n'],
  [['--output=json', '-vv'], '[]\n'],
])('with %j, stdout has only the result', async (words, out) => {
  const err = expect.stringMatching(/note.*broken/s)
  expect(await status(words, message, result, failure)).toEqual({ code: 2, out, err })
  expect(await status(words, failure)).toEqual({ code: 2, out: '', err: expect.stringContaining('broken') })
})

it('a playbook without a result keeps its output on stdout, and has no JSON', async () => {
  expect(await status([], message)).toEqual({ code: 0, out: 'note\n', err: '' })
  await expect(status(['-o', 'json'], message)).rejects.toThrow('no result to print')
})

it('the advice for an empty list goes to stderr', async () => {
  const empty = { set_summary: { ...result.set_summary, lines: ['make one'], empty: true } }
  expect(await status([], empty)).toEqual({ code: 0, out: '', err: 'make one\n' })
  expect(await status(['-o', 'json'], empty)).toEqual({ code: 0, out: '[]\n', err: '' })
})
