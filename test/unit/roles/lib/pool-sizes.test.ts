import { expect, it } from 'vitest'
import { beyondSize, sizesProblem, spareWithoutApi } from '../../../../roles/lib/membership/pool-sizes.js'
import { planScale } from '../../../../roles/lib/membership/scale.js'
import { asMessages } from '../../../support/problems.js'

const agents = ['a', 'b', 'c']
const groups = { server: ['s'], agent: agents, gpu: agents, empty: [] }
const one = [['gpu', 1]] as const

it.each([
  [{ gpuu: 1 }, null, /no pool 'gpuu'/],
  [{ gpuu: 1, gpu: 2 }, 2, /no pool 'gpuu'/],
  [{ server: 1 }, null, /no pool 'server'/],
  [{ gpu: 4 }, null, /from 0 to 3/],
  [{ gpu: 1, agent: 2 }, null, /apply to the same hosts/],
  [{ agent: 2 }, 2, /contradicts the inventory/],
  [{ gpu: 1 }, 2, /contradicts the inventory/],
  [{ gpu: 1 }, null, /^$/],
  [{ gpu: 2, empty: 0 }, 2, /^$/],
])('checks the sizes %j with replicas=%s', (sizes, replicas, problem) => {
  expect(
    asMessages(sizesProblem(Object.entries(sizes), { groups, agents, pool: 'gpu', replicas }) ?? ''),
  ).toMatch(problem)
})

it('prefers existing nodes, then other hosts in inventory order', () => {
  expect(beyondSize(one, groups, [])).toEqual(['b', 'c'])
  expect(beyondSize([['gpu', 2]], groups, ['c'])).toEqual(['b'])
  expect(beyondSize(one, groups, ['c', 'b'])).toEqual(['c', 'a'])
})

it('does not replace an unreachable host with a spare while the API is unavailable', () => {
  expect(spareWithoutApi(one, groups, { s: true, a: false, c: false })).toEqual(['a', 'c'])
  expect(spareWithoutApi(one, groups, { s: false, a: false })).toEqual(['b', 'c'])
  expect(spareWithoutApi(one, groups, { s: true, b: true, c: true })).toEqual(['a'])
})

it('neither joins nor removes a host outside the limit', () => {
  const nodes = [{ name: 'c', host: 'c', ready: true }]
  const plan = planScale({ nodes, candidates: agents, unwanted: ['c'], limit: ['b'] })
  expect(plan).toMatchObject({ join: ['b'], leave: [], stay: ['c'] })
})

it('removes a host beyond the size of its pool in place of the last host', () => {
  const nodes = agents.map((name) => ({ name, host: name, ready: true }))
  expect(planScale({ nodes, candidates: agents, replicas: 2, unwanted: ['a'] }).leave).toEqual(['a'])
})
