import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  chooseSuccessors,
  dividePool,
  planJoins,
  type ReplacementRequest,
  successorsProblem,
} from '../../../../roles/lib/membership/replacement.js'
import { asMessages } from '../../../support/problems.js'

const [old, others] = [
  ['o1', 'o2'],
  ['n1', 'n2', 'n3'],
]
const web = [...old, ...others]
const request: ReplacementRequest = {
  groups: { server: ['s'], agent: [...web, 'x'], web, former: [...old, 'x'] },
  serverGroup: 'server',
  servers: ['s'],
  agents: [...web, 'x'],
  pool: 'web',
  replicas: null,
  sizes: [['web', 2]],
  old: ['former'],
}
const node = (host: string, state = {}) => ({ name: host, host, ready: true, cordoned: false, ...state })

describe('the request', () => {
  it.each([{}, { old }, { sizes: [], replicas: 2 }])(
    'selects only old hosts that are in the pool: %j',
    (change) => {
      expect(dividePool({ ...request, ...change })).toEqual({ size: 2, old, others })
    },
  )

  it.each<[Partial<ReplacementRequest>, RegExp]>([
    [{ pool: null }, /name the pool/],
    [{ old: [] }, /name the old hosts of the pool/],
    [{ pool: 'server' }, /servers are not a pool/],
    [{ sizes: [] }, /the size of web is not known/],
    [{ replicas: 1 }, /contradicts the inventory/],
    [{ old: ['o1', 'x', 'constructor'] }, /x, constructor names no host of web/],
    [{ old: ['former', 'n1', 'n2'] }, /the size 2, but only 1 hosts that are not old: add 1/],
  ])('is rejected with %j', (change, message) => {
    expect(asMessages(dividePool({ ...request, ...change }))).toEqual({
      problem: expect.stringMatching(message),
    })
  })
})

describe('the successors', () => {
  const pool = { size: 2, old, others }
  const plan = { old, successors: ['n1', 'n2'] }

  it('are healthy nodes first, then other nodes, then new hosts', () => {
    expect(chooseSuccessors(pool, [node('n2', { ready: false }), node('n3')])).toEqual(['n3', 'n2'])
  })

  it('fill the pool after any interruption, without removing a node', async () => {
    await fc.assert(
      fc.property(fc.subarray(web), (members) => {
        const nodes = members.map((host) => node(host))
        const { join, leave, stay, idle } = planJoins(
          { old, successors: chooseSuccessors(pool, nodes) },
          nodes,
        )
        const kept = members.filter((host) => others.includes(host))
        expect([leave, stay, join.length]).toEqual([[], members, Math.max(0, 2 - kept.length)])
        expect(idle).toEqual(old.filter((host) => !members.includes(host)))
      }),
    )
  })

  it('join without contacting an old node that is down', () => {
    const { join, stay } = planJoins(plan, [node('o1', { ready: false }), node('o2')])
    expect([join, stay]).toEqual([['n1', 'n2'], ['o2']])
  })

  it.each([
    [[node('o1'), node('n1')], web, false, undefined],
    [[node('o1'), node('n1'), node('n2')], web, true, undefined],
    [[node('o1'), node('n1')], web, true, /have not joined, or have failed: n2\./],
    [[node('o1'), node('n1'), node('n2')], ['o1', 'n2'], true, /have failed: n1\./],
    [[node('o1'), node('n1', { cordoned: true })], web, false, /cordoned nodes cannot take pods: n1/],
    [[node('o1')], others, false, /--limit excludes o1:/],
  ])('are validated: %#', (nodes, active, joined, message) => {
    expect(successorsProblem(plan, nodes, active, joined)).toEqual(message && expect.stringMatching(message))
  })
})
