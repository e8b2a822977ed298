import { describe, expect, it } from 'vitest'
import {
  addMemberProblem,
  hasQuorum,
  type Member,
  quorum,
  removeMemberProblem,
} from '../../lab/k3s/src/store/members.js'

function member(id: string, learner = false): Member {
  return { id, name: id, nodeName: id, address: '', learner, since: 0 }
}
const threeMembers = [member('a'), member('b'), member('c')]

describe('quorum', () => {
  it.each([
    [1, 1],
    [2, 2],
    [3, 2],
    [4, 3],
    [5, 3],
    [7, 4],
  ])('of %i voters is %i', (voters, expected) => {
    expect(quorum(voters)).toBe(expected)
  })

  it('does not count learners', () => {
    const members = [member('a'), member('b'), member('c', true)]
    expect(hasQuorum(members, new Set(['a', 'c']))).toBe(false)
    expect(hasQuorum(members, new Set(['a', 'b']))).toBe(true)
  })
})

describe('adding a member', () => {
  it('allows only one learner at a time', () => {
    expect(addMemberProblem(threeMembers, new Set('abc'), 'd')).toBeUndefined()
    expect(addMemberProblem([...threeMembers, member('d', true)], new Set('abcd'), 'e')).toBe(
      'etcdserver: too many learner members in cluster',
    )
  })

  it('rejects a second member on the same node', () => {
    expect(addMemberProblem(threeMembers, new Set('abc'), 'b')).toContain('duplicate node name found')
  })

  it('fails without a quorum', () => {
    expect(addMemberProblem(threeMembers, new Set('a'), 'd')).toBe('etcdserver: unhealthy cluster')
  })
})

describe('removing a member', () => {
  it('removes one dead member out of three', () => {
    expect(removeMemberProblem(threeMembers, new Set('ab'), 'c')).toBeUndefined()
  })

  it('fails if too few live voters would remain', () => {
    expect(removeMemberProblem(threeMembers, new Set('ab'), 'a')).toContain('not enough started members')
    expect(removeMemberProblem([member('a')], new Set('a'), 'a')).toContain('not enough started members')
  })

  it('rejects an unknown member', () => {
    expect(removeMemberProblem(threeMembers, new Set('abc'), 'x')).toBe('etcdserver: member not found')
  })
})
