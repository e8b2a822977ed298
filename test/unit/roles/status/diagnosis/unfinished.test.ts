import { describe, expect, it } from 'vitest'
import { diagnosisLines, plainLine } from '../../../../../roles/lib/status/diagnosis/text.js'
import type { Case } from '../../../../../roles/lib/status/diagnosis/types.js'
import { apiDown, causes, commands, crashing, diagnosed, type Fault, stopped } from './faults.js'

it('prints the inventory line after an interrupted upgrade with -e, and no restore', () => {
  expect(diagnosisLines(diagnosed({ s1: { installed: 'v1.35.0' } })).map(plainLine)).toEqual([
    'cause: the upgrade is unfinished: the version of s1 is newer than that of the inventory',
    '  s1 has v1.35.0, the inventory v1.34.2',
    '  next:',
    '    1. Set k3s_version: v1.35.0 in the inventory',
    '    2. Upgrade the older nodes',
    '       upgrade.yaml',
  ])
})

it('finishes an interrupted reboot with tsplay, which also restores the size of Traefik', () => {
  expect(commands(diagnosed({ a1: { node: { cordoned: true, cordonedFor: 'reboot' } } })[0]!.steps)[0]).toBe(
    'reboot.yaml -e cluster_named_nodes=a1 -e drain=true',
  )
})

describe('a host that a run has left halfway', () => {
  const leaving = { node: { cordoned: true, cordonedFor: 'removal' } }
  const old = { installed: 'v1.34.1' }

  it.each<[Record<string, Fault>, Partial<Case>, string, string]>([
    [{}, { halfway: { a1: 'start' } }, 'the join or restart of a1 is', 'cluster.yaml'],
    [{ a1: stopped }, { halfway: { a1: 'start' } }, 'the join or restart of a1 is', 'cluster.yaml'],
    [{ a1: leaving }, {}, 'the removal of a1 is', 'cluster.yaml'],
    [
      { a1: { ...stopped, ...leaving } },
      { halfway: { a1: 'removal' } },
      'the removal of a1 is',
      'cluster.yaml',
    ],
    [
      {},
      { halfway: { a2: 'removal' }, spare: ['a2'] },
      'the removal of a2 is',
      'remove-node.yaml -e node=host/a2',
    ],
    [{}, { halfway: { s1: 'upgrade' } }, 'the upgrade is', 'upgrade.yaml'],
    [{ a1: stopped }, { halfway: { a1: 'restore' } }, 'a restore is', 'cluster.yaml'],
    [{ a1: old }, {}, 'the upgrade is', 'upgrade.yaml'],
  ])('is named, and its first command ends that: %#', (faults, more, name, command) => {
    const found = diagnosed(faults, more)
    expect(found.map(({ summary }) => summary)).toEqual([expect.stringContaining(`${name} unfinished`)])
    expect(commands(found[0]!.steps)).toEqual([command])
  })

  it('has only the fault that stops its start', () => {
    expect(causes({ a1: crashing }, { halfway: { a1: 'start' } })).toEqual(['crash'])
  })

  it('is only stopped if its node is not leaving', () => {
    expect(causes({ a1: stopped }, { halfway: { a1: 'removal' } })).toEqual(['stopped'])
  })
})

describe('an unfinished restore', () => {
  const restoring = { probe: { restoring: true } }

  it.each([
    [{ s1: { ...stopped, probe: { etcd: null, restoring: true } }, s2: stopped, s3: stopped }, apiDown],
    [{ s1: restoring, s2: stopped, s3: stopped, a1: stopped }, {}],
  ])('replaces the advice to start the servers', (faults, more) => {
    expect(causes(faults, more)).toEqual(['restore'])
  })

  it('is reported although all nodes run', () => {
    expect(causes({ s1: restoring })).toEqual(['restore'])
  })
})

it.each([
  ['a version', 'v1.34.2'],
  ['a channel', null],
])('names the upgrade that a skipped node lacks, if the inventory sets %s', (_, wanted) => {
  const a1 = { installed: 'v1.34.1', wanted, node: { ready: true, lacks: 'settings' as const } }
  expect(diagnosed({ a1 }).find(({ cause }) => cause === 'skipped')?.evidence).toEqual([
    'a1 lacks the upgrade from v1.34.1 to v1.34.2; the inventory changes since that run',
  ])
})
