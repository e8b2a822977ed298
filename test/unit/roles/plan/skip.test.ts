import { describe, expect, it } from 'vitest'
import { recordText } from '../../../../roles/lib/cluster/node-record.js'
import { planDepartures } from '../../../../roles/lib/membership/departures.js'
import { beyondSize } from '../../../../roles/lib/membership/pool-sizes.js'
import { successorsProblem } from '../../../../roles/lib/membership/replacement.js'
import { planScale } from '../../../../roles/lib/membership/scale.js'
import { planOf } from '../../../../roles/lib/plan/plan.js'
import type { Change, Setting } from '../../../../roles/lib/state/request.js'
import { absencesOf, type SkipRequest, skipProblems } from '../../../../roles/lib/state/skip/absences.js'
import { doubtfulFirst } from '../../../../roles/lib/state/skip/doubt.js'
import { inventoryHosts } from '../../../../roles/lib/state/state.js'
import { problemText } from '../../../../runner/problems.js'
import { cluster, type Given, type Host, plan, release, restart } from './clusters.js'

const lost = (name: string, node: Host['node'] = {}): Host => ({ name, is: 'lost', node })
const fresh = (name: string): Host => ({ name, is: 'new' })
const unlisted = { host: null, name: 'other' }

/** Skips the hosts that were not read. */
function skip({ spec, state }: Given, more: Partial<SkipRequest> = {}) {
  const silent = spec.nodes.flatMap(({ host }) => (state.hosts[host] ? [] : host))
  const request = {
    silent,
    allowed: silent,
    except: [],
    misses: 'it',
    lockout: null,
    pools: [],
    approved: null,
    ...more,
  }
  const absent = absencesOf(spec, state, request)
  return {
    spec,
    state: { ...state, absent },
    hosts: absent.flatMap(({ host, skipped }) => (skipped ? host : [])),
    problems: skipProblems(state, absent, request).map(problemText).join('\n'),
  }
}

describe('the skipped hosts', () => {
  const given = cluster([
    's1',
    lost('s2'),
    lost('a1', { name: 'red' }),
    lost('a2', { server: true }),
    lost('a3', null),
  ])

  it.each<[string, Partial<SkipRequest>, string[]]>([
    ['are agents, also by their nodes', {}, ['a1', 'a3']],
    ['need the option', { allowed: ['a3'] }, ['a3']],
    ['have given no answer at all', { silent: ['a3'] }, ['a3']],
    ['are not named by the command', { except: ['node/red', 'host/a3'] }, []],
  ])('%s', (_, request, expected) => {
    expect(skip(given, request).hosts).toEqual(expected)
  })

  it('are those of the approved plan', () => {
    expect(skip(given, { approved: ['a1', 'a3'] }).problems).toBe('')
    expect(skip(given, { approved: ['a3'] }).problems).toMatch(/^red no longer responds/)
  })

  it('get the option as a remedy only if it helps', () => {
    const remedies = (lockout: string | null) =>
      skip(given, { allowed: [], lockout }).state.absent[0]!.remedies.map(({ options }) => options)
    expect(remedies(null)).toEqual([{ cluster_skip_unreachable: true }, { node: 'red' }])
    expect(remedies('a new token')).toEqual([{ node: 'red' }])
  })
})

describe('a new token', () => {
  it.each<[string, (Host | string)[], boolean]>([
    ['a node', ['s1', lost('a1')], true],
    ['a host that may be an unmatched node', ['s1', lost('a1', unlisted)], true],
    ['any host while the API is down', [{ name: 's1', is: 'stopped' }, lost('a1', null)], true],
    ['a host that is no node', ['s1', lost('a1', null)], false],
  ])('and %s', (_, hosts, isRefused) => {
    expect(skip(cluster(hosts), { lockout: 'a new token' }).problems.includes('lock it out')).toBe(isRefused)
  })
})

describe('a pool', () => {
  const shrink = (size: number, ...hosts: string[]) =>
    skip(cluster(['s1', 'a1', lost('a2'), 'a3']), { pools: [{ pool: 'gpu', size, hosts }] }).problems

  it('does not shrink around a skipped node', () => {
    expect(shrink(1, 'a1', 'a2')).toMatch(/gpu cannot shrink.*remove-node.yaml -e node=a2/)
    expect([shrink(2, 'a1', 'a2'), shrink(1, 'a1', 'a3')]).toEqual(['', ''])
  })

  it('does not shrink while the new host of another pool is skipped', () => {
    const problemsWith = (size: number) =>
      skip(cluster(['s1', 'a1', lost('a2', null)]), {
        pools: [
          { pool: 'old', size: 0, hosts: ['a1'] },
          { pool: 'new', size, hosts: ['a2'] },
        ],
      }).problems
    expect([problemsWith(1), problemsWith(0)]).toEqual([
      expect.stringMatching(/old cannot shrink while a2/),
      '',
    ])
  })

  it('keeps the place of a host that may be a node', () => {
    const { spec, state } = cluster(['s1', fresh('a1'), lost('a2', unlisted)])
    const groups = doubtfulFirst({ gpu: ['a1', 'a2'] }, state.nodes, inventoryHosts(spec, state))
    expect(beyondSize([['gpu', 1]], groups, [])).toEqual(['a1'])
  })

  it('does not join a dead node again, nor hand it the pods of an old one', () => {
    const { nodes } = cluster([lost('a1'), { name: 'a2', is: 'stopped' }]).state
    expect(planScale({ nodes, candidates: ['a1', 'a2'], unread: ['a1'] })).toMatchObject({
      join: ['a2'],
      stay: ['a1'],
      down: ['a1'],
    })
    expect(successorsProblem({ old: ['a2'], successors: ['a1'] }, nodes, ['a2'], false, ['a1'])).toContain(
      'unreachable hosts cannot take pods',
    )
  })
})

it('a node that may have a skipped host is not pruned, and not called foreign', () => {
  const record = recordText({ cluster: 'c', login: null }, {}, [])
  const { spec, state } = cluster(['s1', lost('a1', { ...unlisted, record })])
  const request = { ...state, hosts: inventoryHosts(spec, state), cluster: 'c', limit: null, surplus: [] }
  const doubt = 'a1 could not be read, and may be the host of other'
  expect(planDepartures({ ...request, prune: false }).warnings).toEqual([doubt])
  expect(planDepartures({ ...request, prune: true }).problems).toEqual([expect.stringContaining(doubt)])
})

describe('the plan', () => {
  const given = skip(cluster(['s1', 'a1', lost('a2')]))
  const upgrade = (to: string) => ({ ...restart, release: { from: release, to } })

  it.each(['drain', 'leave', 'wipe', 'restart'] as const)(
    'never has the step %s for a skipped node',
    (action) => {
      expect(plan(given, { action }, { hosts: ['a2'] }).problems.join()).toContain('a2 does not respond')
    },
  )

  it('has no step for a skipped host without a node', () => {
    const { problems } = plan(skip(cluster(['s1', lost('a1', null)])), { action: 'wipe' }, { hosts: ['a1'] })
    expect(problems.join()).toContain("a1 does not respond, and the step 'wipe' needs it")
  })

  it('gives its name to no other host', () => {
    const twin = skip(cluster(['s1', lost('a1'), { ...fresh('a2'), state: { node: 'a1' } }]))
    expect(plan(twin, { action: 'join' }, { hosts: ['a2'] }).problems.join()).toContain(
      'a2 would take its name',
    )
  })

  it('names what it misses, and marks that', () => {
    expect(plan(given, upgrade('v1.34.1+k3s1'), { converges: true })).toMatchObject({
      warnings: [`a2 stays at ${release}, and misses v1.34.1+k3s1`],
      skips: [{ host: 'a2', lacks: 'settings' }],
    })
    expect(
      plan(skip(cluster(['s1', lost('a1'), fresh('a2')])), { action: 'join' }, { hosts: ['a2'] }),
    ).toMatchObject({
      warnings: [expect.stringContaining('a firewall on a1 blocks a2')],
      skips: [{ lacks: 'nodes' }],
    })
  })

  it('keeps the mark of missed nodes, and sets none for a reboot', () => {
    const marked = skip(cluster(['s1', lost('a1', { labels: { 'tsplay.dev/skipped': 'nodes' } })]))
    expect(plan(marked, restart, { converges: true }).skips[0]!.lacks).toBeNull()
    expect(plan(given, { action: 'reboot' }).skips[0]!.lacks).toBeNull()
  })

  it('counts it for the version skew', () => {
    const old = skip(cluster(['s1', lost('a1', { version: 'v1.30.1+k3s1' })]))
    expect(plan(old, upgrade('v1.34.1+k3s1')).problems.join()).toMatch(/more than three minor.*remove-node/)
    const unknown = skip(cluster([{ name: 's1', is: 'stopped' }, lost('a1', null)]))
    expect(plan(unknown, upgrade('v1.34.1+k3s1')).problems.join()).toContain('the version of a1 is unknown')
    expect(plan(unknown, upgrade('v1.33.2+k3s1')).problems).toEqual([])
  })

  it.each<[string, Host[], number[]]>([
    ['one that is not Ready', [lost('a7')], [2, 2, 2]],
    ['one that is Ready', [lost('a7', { ready: true })], [3, 3]],
    ['a host that is no node', [lost('a7', null)], [3, 3]],
    ['more than the limit', ['a7', 'a8', 'a9', 'a0'].map((name) => lost(name)), [1, 1, 1, 1, 1, 1]],
  ])('restarts three agents at once, with %s', (_, others, sizes) => {
    const hosts = ['a1', 'a2', 'a3', 'a4', 'a5', 'a6']
    const { batches } = plan(skip(cluster(['s1', ...hosts, ...others], { agentsAtOnce: 3 })), restart, {
      hosts,
    })
    expect(batches.map(({ turns }) => turns.length)).toEqual(sizes)
  })

  it('says when no agent works', () => {
    expect(plan(given, restart, { hosts: ['a1'] }).risks).toEqual([
      expect.stringMatching(/^no agent works without a1.*a2$/),
    ])
    expect(
      plan(skip(cluster(['s1', 'a1', lost('a2'), 'a3'])), restart, { hosts: ['a1', 'a3'] }).risks,
    ).toEqual([])
  })

  it('counts an agent that joins before a removal as working', () => {
    const replaced = skip(cluster(['s1', 'a1', lost('a2'), fresh('a3')]))
    const risks = (beforeJoins: boolean) =>
      plan(replaced, { action: 'leave' }, { hosts: ['a1'], beforeJoins }).risks
    expect([risks(true).length, risks(false).length]).toEqual([0, 1])
  })

  const leave: Change = { action: 'leave', host: 'a1', node: 'a1' }
  const inTurn = (other: Host, changes: Change[], beforeJoins = false) => {
    const { spec, state } = skip(cluster(['s1', 'a1', lost('a2'), other]))
    return planOf(spec, state, {
      phases: changes.map((change) => ({ name: 'own', changes: [change] })),
      beforeJoins,
    })
  }
  const stopped: Host = { name: 'a3', is: 'stopped' }

  it.each<[string, Host, Change, boolean]>([
    ['has joined', fresh('a3'), { action: 'join', host: 'a3' }, false],
    ['has started', stopped, { action: 'start', host: 'a3' }, false],
    ['was only configured', stopped, { action: 'configure', host: 'a3' }, true],
    ['has left', { name: 'a3' }, { action: 'leave', host: 'a3', node: 'a3' }, true],
    ['is a server', fresh('s2'), { action: 'join', host: 's2' }, true],
  ])('removes an agent after another host that %s', (_, other, earlier, isLast) => {
    expect(inTurn(other, [earlier, leave]).risks).toEqual(
      isLast ? [expect.stringContaining('no agent works without a1')] : [],
    )
  })

  it('counts neither a stopped agent as about to join, nor a step without downtime as an outage', () => {
    expect(inTurn(stopped, [leave], true).risks).toEqual([
      expect.stringContaining('no agent works without a1'),
    ])
    expect(inTurn(stopped, [{ action: 'configure', host: 'a1' }]).risks).toEqual([])
  })

  it('marks that it misses a removal', () => {
    expect(inTurn(stopped, [{ action: 'start', host: 'a3' }, leave]).skips).toMatchObject([
      { lacks: 'settings' },
    ])
  })

  it('does not drain the only working node', () => {
    const [turn] = plan(skip(cluster(['s1', lost('a1')])), upgrade('v1.34.1+k3s1')).batches[0]!.turns
    expect(turn!.drain).toBe(false)
  })
})

describe('a lockout', () => {
  const server = (name: string, created: string): Host => ({ name, node: { created } })
  const given = cluster([
    server('s1', '2026-01'),
    server('s2', '2026-01'),
    server('s3', '2026-03'),
    lost('a1', { reported: '2026-02' }),
  ])
  const leave = (from: Given, ...hosts: string[]) => plan(from, { action: 'leave' }, { hosts })

  it('is the removal of the last server that the node knows', () => {
    expect(leave(skip(given), 's1').problems).toEqual([])
    expect(leave(skip(given), 's1', 's2').problems.join()).toContain('the last server that it knows')
  })

  it('is only a warning without the option', () => {
    const { problems, warnings } = leave(skip(given, { allowed: [] }), 's1', 's2')
    expect([problems, warnings]).toEqual([[], [expect.stringContaining('would lock it out')]])
  })

  it.each<[Setting, boolean]>([
    [{ name: 'tls-san', before: 's1', after: 'lb' }, true],
    [{ name: 'tls-san', before: 's1', after: 's3' }, true],
    [{ name: 'tls-san', before: 's1', after: 's2' }, false],
    [{ name: 'tls-san', before: 'lb, old', after: 'lb, new' }, false],
    [{ name: 'server', before: 'https://lb:6443', after: 'https://vip:6443' }, true],
    [{ name: 'server', before: 'https://s1:6443', after: 'https://s2:7443' }, true],
    [{ name: 'server', before: 'https://s1:6443', after: 'https://s2:6443' }, false],
    [{ name: 'https-listen-port', before: null, after: '7443' }, true],
    [{ name: 'bind-address', before: null, after: '10.9.9.9' }, true],
    [{ name: 'node-name', before: 'a', after: 'b' }, false],
  ])('by the setting %j: %s', (setting, isRefused) => {
    const { problems } = plan(skip(given), { ...restart, settings: [setting] }, { hosts: ['s1'] })
    expect(problems).toEqual(isRefused ? [expect.stringContaining('a new address of the API')] : [])
  })
})
