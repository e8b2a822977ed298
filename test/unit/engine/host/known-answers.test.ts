import { expect, it } from 'vitest'
import { withKnownAnswers } from '../../../../runner/engine/host/known-answers.js'
import type { Query } from '../../../../runner/modules/kit/batched-query.js'
import type { Connection, Outcome, RunOptions } from '../../../../runner/transport/transport.js'

const facts: Query = { body: 'facts', repeatable: true }
const [one, two] = [{}, {}] as [Connection, Connection]

const answer = (text: string): Outcome => ({
  kind: 'exited',
  code: 0,
  stdout: Buffer.from(text),
  stderr: Buffer.alloc(0),
  truncated: false,
})

/** Hosts that count what they are asked. */
function setUp() {
  let asked = 0
  let time = 0
  const queryHost = withKnownAnswers(
    async () => answer(`${++asked}`),
    () => time,
  )
  const ask = async (connection: Connection, query = facts, options: RunOptions = {}) => {
    const outcome = await queryHost(connection, query, options)
    return 'stdout' in outcome && `${outcome.stdout}`
  }
  return { ask, wait: (ms: number) => (time += ms) }
}

it('gives what a script has told of the next query, for a second', async () => {
  const { ask, wait } = setUp()
  const write: Query = {
    body: 'write',
    tells: (stdout) => ({ query: facts, stdout: Buffer.from(`after ${stdout}`) }),
  }
  await ask(one, write)
  expect(await ask(one)).toBe('after 1')
  expect(await ask(one)).toBe('2')

  await ask(one, write)
  await ask(one, { ...facts, body: 'other facts' })
  expect(await ask(one)).toBe('5')

  await ask(one, write)
  await ask(two, { body: 'write elsewhere' })
  expect(await ask(one)).toBe('8')

  await ask(one, write)
  wait(1000)
  expect(await ask(one)).toBe('10')

  await ask(one, { ...write, environment: { LANG: 'C' } })
  expect(await ask(one)).toBe('12')
})
