import { beforeEach, expect, test } from 'vitest'
import { createQueryHost } from '../../../../runner/engine/host/batched-queries.js'
import type { BatchedQuery } from '../../../../runner/modules/kit/batched-query.js'
import type { Connection, Outcome, RunOptions, Script } from '../../../../runner/transport/transport.js'

/** A batch of queries that each echo one word. */
const batch: BatchedQuery = {
  join: (queries) => ({
    script: { body: 'all', vars: { words: queries.map(({ vars }) => vars!.word).join(' ') } },
    answers: (stdout) => {
      const answers = stdout.toString().split(' ')
      return answers.length === queries.length ? answers.map((answer) => Buffer.from(answer)) : undefined
    },
  }),
}
const makeQuery = (word: string, more: Partial<Script> = {}) => ({
  body: 'one',
  vars: { word },
  batch,
  ...more,
})

const exited = (stdout: string, more: object = {}): Outcome => ({
  ...{ kind: 'exited', code: 0, stdout: Buffer.from(stdout), stderr: Buffer.alloc(0), truncated: false },
  ...more,
})
const echo = ({ vars = {} }: Script): Outcome => exited(String(vars.word ?? vars.words))

let sent: Script[]
beforeEach(() => {
  sent = []
})
const fakeConnection = (respond: (script: Script) => Outcome): Connection => ({
  user: 'u',
  run: async (script) => {
    sent.push(script)
    return respond(script)
  },
  upload: () => Promise.reject(new Error('not here')),
  close: async () => undefined,
})
const outputsOf = async (outcomes: Promise<Outcome>[]) =>
  (await Promise.all(outcomes)).map((outcome) =>
    outcome.kind === 'exited' ? outcome.stdout.toString() : outcome.kind,
  )
const bodies = () => sent.map(({ body }) => body)

test('merges concurrent queries of the same kind into one script and removes duplicates', async () => {
  const [runQuery, host] = [createQueryHost(), fakeConnection(echo)]
  const first = ['a', 'b', 'a'].map((word) => runQuery(host, makeQuery(word), {}))
  expect(await outputsOf(first)).toEqual(['a', 'b', 'a'])
  expect(await outputsOf([runQuery(host, makeQuery('c'), {})])).toEqual(['c'])
  expect(sent.map(({ body, vars }) => [body, vars])).toEqual([
    ['all', { words: 'a b' }],
    ['one', { word: 'c' }],
  ])
})

test('divides the run time of the batch among its queries', async () => {
  const [runQuery, host] = [
    createQueryHost(),
    fakeConnection((script) => ({ ...echo(script), ranMs: 10 }) as Outcome),
  ]
  const outcomes = await Promise.all(['a', 'b'].map((word) => runQuery(host, makeQuery(word), {})))
  expect(outcomes.map((outcome) => outcome.kind === 'exited' && outcome.ranMs)).toEqual([5, 5])
})

const unbatchableCases: [string, Partial<Script>, RunOptions][] = [
  ['a different user', {}, { become: { method: 'sudo', user: 'root' } }],
  ['a different environment', { environment: { A: 'b' } }, {}],
  ['a different timeout', { timeoutMs: 5 }, {}],
  ['stdin', { stdin: 'x' }, {}],
  ['streaming output', {}, { onOutput: () => undefined }],
]
test.each(unbatchableCases)('does not batch a query with %s', async (_what, more, options) => {
  const [runQuery, host] = [createQueryHost(), fakeConnection(echo)]
  await outputsOf([runQuery(host, makeQuery('a'), {}), runQuery(host, makeQuery('b', more), options)])
  expect(bodies()).toEqual(['one', 'one'])
})

test('does not batch queries for different hosts, of different kinds, or without a batch definition', async () => {
  const [runQuery, host] = [createQueryHost(), fakeConnection(echo)]
  await outputsOf([
    runQuery(host, makeQuery('a'), {}),
    runQuery(fakeConnection(echo), makeQuery('b'), {}),
    runQuery(host, { ...makeQuery('c'), batch: { ...batch } }, {}),
    runQuery(host, { body: 'one', vars: { word: 'd' } }, {}),
  ])
  expect(bodies()).toEqual(['one', 'one', 'one', 'one'])
})

test('passes the environment and the timeout to the batched script', async () => {
  const [runQuery, host] = [createQueryHost(), fakeConnection(echo)]
  const runOptions = { environment: { A: 'b' }, timeoutMs: 5 }
  await outputsOf(['a', 'b'].map((word) => runQuery(host, makeQuery(word, runOptions), {})))
  expect(sent).toMatchObject([{ body: 'all', ...runOptions }])
})

const failures: [string, Outcome][] = [
  ['fails', exited('', { code: 1 })],
  ['exceeds the output limit', exited('a b', { truncated: true })],
  ['prints unparsable output', exited('a b c')],
  ['times out', { ...exited(''), kind: 'timedOut', afterMs: 5 } as Outcome],
]
test.each(failures)('falls back to individual queries if the batched script %s', async (_what, outcome) => {
  const host = fakeConnection((script) => (script.body === 'all' ? outcome : echo(script)))
  const queryHost = createQueryHost()
  expect(await outputsOf(['a', 'b'].map((word) => queryHost(host, makeQuery(word), {})))).toEqual(['a', 'b'])
  expect(bodies()).toEqual(['all', 'one', 'one'])
})

test('reports a lost connection to every query in the batch', async () => {
  const queryHost = createQueryHost()
  const host = fakeConnection(() => ({ kind: 'lost', sent: true, reason: 'gone' }))
  expect(await outputsOf(['a', 'b'].map((word) => queryHost(host, makeQuery(word), {})))).toEqual([
    'lost',
    'lost',
  ])
  expect(bodies()).toEqual(['all'])
})

test('rejects a query that contains NUL without affecting the others', async () => {
  const [runQuery, host] = [createQueryHost(), fakeConnection(echo)]
  const good = runQuery(host, makeQuery('a'), {})
  await expect(runQuery(host, makeQuery('b\0'), {})).rejects.toThrow('NUL')
  expect(await outputsOf([good])).toEqual(['a'])
})
