import { expect, it } from 'vitest'
import { leavingRecord, unfinishedRemovals } from '../../../../roles/lib/membership/unfinished.js'
import { readStored } from '../../../support/stored.js'

it('the ConfigMap tsplay-leaving opens in format 1', () => {
  const stored = readStored('leaving.json')
  const removals = unfinishedRemovals(stored, [], [])
  expect(removals).toMatchObject([{ name: 'a2', machine: 'm2', login: { address: 'a2.example' } }])
  expect(JSON.parse(leavingRecord(removals).data.nodes)).toEqual(JSON.parse(JSON.parse(stored).data.nodes))
})
