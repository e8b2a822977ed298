import { describe, expect, it } from 'vitest'
import { explainFailure } from '../../../../../roles/lib/k3s/service/failures.js'
import { backupOption, type Case } from '../../../../../roles/lib/status/diagnosis/types.js'
import {
  apiDown,
  causes,
  commands,
  confirmedRestore,
  crashing,
  diagnosed,
  kubeadm,
  member,
  pods,
  stopped,
} from './faults.js'

describe('a damaged datastore', () => {
  const error = 'failed to open database: invalid database'
  const ofK3s = { ...crashing, probe: { etcd: null, log: explainFailure([`level=fatal ${error}`]) } }
  const ofKubeadm = {
    probe: { etcd: null, components: [{ name: 'etcd', runs: false, edited: false, error }] },
  }
  const [rejoin, backup] = [['remove-node.yaml -e node=s2', 'cluster.yaml'], [confirmedRestore]]

  it.each([
    ['one k3s server', { s2: ofK3s }, {}, rejoin],
    ['one kubeadm server', { s2: ofKubeadm }, kubeadm, rejoin],
    [
      'the first k3s server',
      { s1: ofK3s },
      { answered: 's2' },
      ['remove-node.yaml -e node=s1', 'cluster.yaml'],
    ],
    [
      'the first kubeadm server',
      { s1: ofKubeadm },
      { ...kubeadm, answered: 's2' },
      ['remove-node.yaml -e node=s1', 'cluster.yaml'],
    ],
    ['the endpoint of k3s', { s2: ofK3s }, { endpoint: 's2' }, rejoin],
    ['the endpoint of kubeadm', { s2: ofKubeadm }, { ...kubeadm, endpoint: 's2' }, [confirmedRestore]],
    ['most k3s servers', { s1: ofK3s, s2: ofK3s }, apiDown, ['restore.yaml -e from=s3 -e confirm=shop']],
    ['all k3s servers', { s1: ofK3s, s2: ofK3s, s3: ofK3s }, apiDown, backup],
    ['most kubeadm servers', { s1: ofKubeadm, s2: ofKubeadm }, { ...kubeadm, ...apiDown }, backup],
  ])('of %s has one repair', (_, faults, more, expected) => {
    expect(diagnosed(faults, more).map(({ steps }) => commands(steps))).toEqual([expected])
  })

  it('is not restored while stopped members can form the quorum', () => {
    const found = diagnosed({ s1: stopped, s2: ofK3s }, apiDown)
    expect(found.flatMap(({ steps }) => commands(steps))).toEqual(['start.yaml'])
  })

  it('is not reported for a server that works again', () => {
    expect(causes({ s2: { probe: { log: ofK3s.probe.log } } })).toEqual([])
  })

  it('is not reported for a later stop or crash', () => {
    const log = explainFailure([`level=fatal ${error}`, 'level=fatal msg="something else"'])
    expect(causes({ s2: { ...ofK3s, service: 'inactive' } })).toEqual(['stopped'])
    expect(causes({ s2: { ...crashing, probe: { log } } })).toEqual(['crash'])
  })
})

describe('the quorum', () => {
  it('comes back by a start, so no reset is offered', () => {
    const [found, ...others] = diagnosed({ s1: crashing, s2: stopped, s3: null, a1: crashing }, apiDown)
    expect([found!.cause, commands(found!.steps), found!.otherwise, others]).toEqual([
      'quorum',
      ['start.yaml'],
      [],
      [],
    ])
  })

  it.each([
    ['k3s', 'restore.yaml -e from=s2 -e lost=s1,s3 -e delete_stale=true -e confirm=shop'],
    ['kubeadm', confirmedRestore],
  ] as const)('of %s is forced only if the hosts cannot boot', (distribution, command) => {
    const [found] = diagnosed({ s1: null, s3: null }, { distribution, ...apiDown })
    expect([found!.steps[0]!.text, commands(found!.steps)]).toEqual([
      expect.stringMatching(/^Boot s1, s3/),
      [],
    ])
    expect(commands(found!.otherwise)).toEqual([command])
  })

  it('is not lost if a member has a leader, or the other members are outside the run', () => {
    expect(causes({ s1: null, s2: { probe: { etcd: member } }, s3: null }, apiDown)).toEqual(['api'])
    expect(causes({ s1: stopped }, apiDown)).toEqual(['stopped'])
  })

  it('with kubeadm depends on etcd, and not on the kubelet', () => {
    expect(causes({ s1: stopped, s2: stopped }, { ...kubeadm, ...apiDown })).toEqual(['stopped'])
    const down = { ...stopped, probe: { etcd: null, components: pods('etcd') } }
    const found = diagnosed({ s1: down, s2: down }, { ...kubeadm, ...apiDown })
    expect(found.map(({ cause, steps }) => [cause, commands(steps)])).toEqual([['quorum', ['cluster.yaml']]])
  })
})

it.each([
  [null, undefined, { backup: 'DIRECTORY' }],
  [null, { time: null, has_token: false }, { snapshot: 'latest', snapshot_token_file: 'FILE' }],
  ['b/2027-01-01T000000Z', { time: Date.UTC(2027, 0, 2) / 1000, has_token: true }, { snapshot: 'latest' }],
  [
    'b/2027-01-03T000000Z',
    { time: Date.UTC(2027, 0, 2) / 1000, has_token: true },
    { backup: 'b/2027-01-03T000000Z' },
  ],
])('a restore takes the newer of the backup %s and the bucket %j', (backup, snapshot, options) => {
  expect(backupOption({ backup, snapshot } as Case)).toEqual(options)
})

it.each([
  [null, [/stay off/, /Restore/], { snapshot: 'latest' }],
  ['K10ab::', [/stay off/, /K10ab::server:TOKEN into FILE/, /Restore/], { snapshot_token_file: 'FILE' }],
])('agents that need the token prefix %s get a restore that accepts them', (token_prefix, texts, options) => {
  const machines = [
    { host: 's1', server: true, condition: 'new', node: null },
    { host: 'a1', server: false, condition: 'orphaned', node: null },
  ] as const
  const assessment = { machines, unlisted: [], members: null, needsRestore: false }
  const snapshot = { time: 1, has_token: true, token_prefix }
  const [first] = diagnosed({}, { ...apiDown, members: [], hosts: [], assessment, snapshot })
  expect(first!.steps.map(({ text }) => text)).toEqual(texts.map((text) => expect.stringMatching(text)))
  expect(first!.steps.at(-1)!.run!.options).toMatchObject(options)
})
