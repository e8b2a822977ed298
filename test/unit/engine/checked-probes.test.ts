import { expect, it } from 'vitest'
import { maxPrefetchAgeMs } from '../../../runner/engine/freshness.js'
import { createCheckedProbes } from '../../../runner/engine/task/checked-probes.js'

const probe = (source: string) => async () => ({ args: {}, fields: { source }, change: undefined })

it.each([
  ['a stored result is used once', maxPrefetchAgeMs - 1, ['check', 'host']],
  ['an expired result is not used', maxPrefetchAgeMs, ['host', 'host']],
])('%s', async (_title, age, sources) => {
  let now = 0
  const probes = createCheckedProbes(() => now)
  await probes.record('key', probe('check'))
  now = age
  const take = async () => (await probes.take('key', probe('host'))).fields.source
  expect([await take(), await take()]).toEqual(sources)
})

it('a key with several results is not reused', async () => {
  const probes = createCheckedProbes(() => 0)
  for (const source of ['first', 'second']) await probes.record('key', probe(source))
  expect((await probes.take('key', probe('host'))).fields.source).toBe('host')
})
