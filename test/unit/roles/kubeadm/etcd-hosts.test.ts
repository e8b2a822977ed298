import { describe, expect, it } from 'vitest'
import { kubeRebootChange } from '../../../../roles/kube_reboot/functions/change.js'
import { kubeadmEtcdGroup } from '../../../../roles/kubeadm_cluster/functions/etcd-group.js'
import {
  kubeadmEtcdHealthProblems,
  kubeadmEtcdRelease,
  kubeadmEtcdRequest,
  kubeadmEtcdWanted,
} from '../../../../roles/kubeadm_etcd/functions/etcd.js'
import { kubeadmEtcdStatus } from '../../../../roles/kubeadm_etcd/functions/status.js'
import { etcdProblems } from '../../../../roles/lib/kubeadm/etcd/guards.js'
import { parseLook } from '../../../../roles/lib/kubeadm/etcd/look.js'
import { planEtcd } from '../../../../roles/lib/kubeadm/etcd/plan.js'
import { currentRelease } from '../../../../roles/lib/kubeadm/etcd/release.js'
import type { EtcdHost, EtcdRequest, Look, Server } from '../../../../roles/lib/kubeadm/etcd/types.js'
import { newAuthority, newKey, signCertificate } from '../../../../roles/lib/pki/sign.js'
import { planOf } from '../../../../roles/lib/plan/plan.js'
import { entriesOf, summaryOf } from '../../../../roles/lib/plan/summary.js'
import { kubeEtcdHostProblems } from '../../../../roles/preflight/functions/etcd.js'
import { cluster } from '../plan/clusters.js'

const addressOf = (name: string) => `192.0.2.3${name[1]}`
const authority = await newAuthority('etcd', Date.now())
const certificates = new Map<string, string>()
for (const name of ['e1', 'e2', 'e3', 'e4', 'e5']) {
  const subject = { name, usages: ['server' as const], hosts: [addressOf(name)] }
  certificates.set(name, await signCertificate(authority, subject, newKey(), Date.now()))
}
const certificate = (name: string): string => certificates.get(name)!

/** Returns the members as look.sh prints them. A name that ends in ! is down. */
const members = (list: string) =>
  parseLook(
    list
      .split(' ')
      .flatMap((word) => {
        const [name, url] = [word.slice(0, 2), `https://${addressOf(word)}`]
        const line = `member ${name}, started, ${name}, ${url}:2380, ${url}:2379, false`
        return word.endsWith('!') ? line : [line, `healthy ${url}:2379`]
      })
      .join('\n'),
  ).members

function empty(host: string, look: Partial<Look> = {}, release = 'v3.5.26'): EtcdHost {
  const [address, wanted] = [addressOf(host), kubeadmEtcdWanted(host, addressOf(host), release, {})]
  return { host, address, wanted, inRun: true, obstacles: [], look: { ...parseLook(''), ...look } }
}

const member = (host: string, list = 'e1 e2 e3', look: Partial<Look> = {}, release?: string): EtcdHost =>
  empty(
    host,
    {
      ...{ has: ['ours', 'joined', 'key', 'data', 'service'], release: 'v3.5.26', revision: 9 },
      ...{
        loaded: empty(host).wanted.digest,
        ca: 'ca',
        certificate: certificate(host),
        members: members(list),
      },
      ...look,
    },
    release,
  )

const joined: Server = {
  ...{ host: 's1', inRun: true, etcd: 'external', begun: null },
  look: { ...parseLook(''), ca: 'ca', certificate: 'client' },
}
const unused: Server = { ...joined, etcd: null, look: parseLook('') }

function plan(hosts: EtcdHost[], changes: Partial<EtcdRequest> = {}) {
  const request: EtcdRequest = { mode: 'cluster', hosts, servers: [joined], ownCa: false, ...changes }
  const result = planEtcd(request)
  const steps = result.steps.map(({ action, hosts, member }) => `${action} ${member?.name ?? hosts}`)
  return {
    steps: steps.join('; '),
    certified: result.certified.join(),
    problems: etcdProblems(request, result).join('; '),
  }
}

const three = ['e1', 'e2', 'e3']
const stopped = { has: ['ours', 'joined', 'key', 'data'], members: [] } as const
const all = (list?: string, look?: Partial<Look>, release?: string) =>
  three.map((host) => member(host, list, look, release))
const with4 = (list: string) => [member('e1', list), member('e2', list), empty('e4')]

describe('the plan of the etcd hosts', () => {
  it.each<[string, EtcdHost[], Partial<EtcdRequest>, string, string]>([
    [
      'a new cluster',
      three.map((host) => empty(host)),
      { servers: [unused] },
      'create e1,e2,e3',
      'e1,e2,e3,s1',
    ],
    ['no change', all(), {}, '', ''],
    ['a dead member', with4('e1 e2 e3!'), {}, 'leave e3; join e4', 'e4'],
    ['a working member', with4('e1 e2 e3'), {}, 'leave e3; join e4', 'e4'],
    ['a reinstalled host', [empty('e1'), ...all('e1! e2 e3').slice(1)], {}, 'leave e1; join e1', 'e1'],
    [
      'a release, with a member down',
      all('e1 e2 e3!', {}, 'v3.6.11'),
      {},
      'restart e3; restart e1; restart e2',
      '',
    ],
    ['stopped members', all('e1', stopped), {}, 'wake e1,e2,e3', ''],
    ['a renewal', all(), { mode: 'renew' }, '', 'e1,e2,e3,s1'],
    [
      'a restore on an empty host',
      [empty('e1')],
      { mode: 'restore' },
      'unpack e1; stop e1; restore e1',
      'e1,s1',
    ],
    [
      'a reset beside another etcd',
      [member('e1'), empty('e2', { has: ['data'] })],
      { mode: 'reset' },
      'wipe e1',
      '',
    ],
    ['a limit without etcd', all().map((host) => ({ ...host, inRun: false, look: null })), {}, '', ''],
  ])('handles %s', (_, hosts, changes, steps, certified) => {
    expect(plan(hosts, changes)).toEqual({ steps, certified, problems: '' })
  })

  it.each<[string, EtcdHost[], Partial<EtcdRequest>]>([
    ['no etcd host has the data', three.map((host) => empty(host)), {}],
    ['no server has its keys', all(), { servers: [unused] }],
    ['etcd has no quorum', [member('e1', 'e1', { members: [] }), empty('e2'), empty('e3')], {}],
    ['only one working member can leave', [member('e1'), empty('e4'), empty('e5')], {}],
    ['while e2 (192.0.2.32) does not work', with4('e1 e2! e3'), {}],
    ['cannot be planned without e2', [member('e1'), { ...empty('e2'), look: null }], {}],
    ['--limit excludes s1', all(), { mode: 'reset', servers: [{ ...joined, inRun: false, look: null }] }],
    [
      'e2 is a member of the etcd of another',
      [member('e1'), member('e2', 'e2', { ca: 'other' })],
      { mode: 'reset' },
    ],
    ['e4 has an etcd that tsplay did not install', [...all(), empty('e4', { has: ['process'] })], {}],
    ['cannot move', [empty('e1')], { servers: [{ ...joined, etcd: 'stacked' }] }],
    ['a restore is unfinished', all('e1', stopped), { servers: [{ ...joined, begun: 'restore' }] }],
    ['cannot read', all(undefined, { release: 'v3.6.11' }), {}],
    ['needs 3.6.11 or later', all(undefined, {}, 'v3.7.0'), {}],
    ['set cluster_ca_dir', all(undefined, { has: ['ours', 'joined', 'data'] }), { mode: 'renew' }],
  ])('refuses: %s', (message, hosts, changes) => {
    expect(plan(hosts, changes).problems).toContain(message)
  })
})

describe('the etcd hosts in the plan of the cluster', () => {
  const { spec, state } = cluster(['s1', 'a1'])
  const requestOf = (hosts: EtcdHost[]) =>
    kubeadmEtcdRequest(planEtcd({ mode: 'cluster', hosts, servers: [joined], ownCa: false }).steps, {})

  it.each<[string, EtcdHost[], EtcdHost[], string[]]>([
    ['the same replacement', with4('e1 e2 e3'), with4('e1 e2 e3!'), []],
    ['a member that joined since', all(), all('e1 e2 e3 e4'), ['(leave e4 (192.0.2.34))']],
    ['a member that only the quorum shows', all('e1', stopped), all('e1 e2 e3 e4!'), ['(leave e4 ']],
    ['a host that was reinstalled since', all(), [empty('e1'), ...all('e1! e2 e3').slice(1)], ['(leave e1 ']],
    ['other flags', all(), all(undefined, { loaded: 'other' }), ['(restart e1, restart e2, restart e3)']],
  ])('checks the approval of %s', (_, shown, found, refused) => {
    const { steps: approved } = summaryOf(entriesOf(planOf(spec, state, requestOf(shown)).batches, 0))
    const { problems } = planOf(spec, state, { ...requestOf(found), approved })
    expect(problems).toEqual(refused.map((text) => expect.stringContaining(text)))
  })

  it('reboots one member at a time, without a drain', () => {
    const found = { installed: false, member: true, rebooted: false, due: true, updates: null, drain: true }
    const changes = three.map((host) => kubeRebootChange(host, null, found)!)
    const { batches } = planOf(spec, state, { batch: 0, phases: [{ name: 'reboot', changes }] })
    expect(batches).toMatchObject(
      three.map((host) => ({ turns: [{ host, action: 'reboot', drain: false }] })),
    )
  })
})

it.each([
  ['', ['e1']],
  ['member 2, started, e2, https://192.0.2.32:2380, , false', ['e2 (192.0.2.32)']],
  ['member 2, started, e2, https://192.0.2.32:2380, , false\nhealthy https://192.0.2.32:2379', []],
])('after the answer %j, a reboot waits for %j', (stdout, names) => {
  expect(kubeadmEtcdHealthProblems('e1', { stdout })).toEqual(
    names.map((name) => ({ code: 'member-down', cause: expect.stringContaining(name) })),
  )
})

it('preflight checks the ports, the disk and the clock of an etcd host, and no needs of pods', () => {
  const host = (offset_ms: number) => ({ facts: { time: { offset_ms } } })
  const problems = kubeEtcdHostProblems({
    preflight_etcd_probe: { stdout_lines: ['port 2380/tcp nc', 'disk 10 /var/lib', 'missing overlay'] },
    preflight_disk_mb: 2000,
    preflight_clock_skew_ms: 2000,
    preflight_skip: [],
    inventory_hostname: 'e1',
    ansible_play_hosts: three,
    hostvars: { e1: host(9000), e2: host(0), e3: host(0) },
  })
  expect(problems.map(({ cause }) => cause.split(':')[0])).toEqual(['ports', 'disk', 'clock'])
})

describe('the group etcd', () => {
  const layout = (etcd: string[], s1: object = {}) =>
    kubeadmEtcdGroup(
      ['s1', 's2'],
      ['s1', 's2', 'a1'],
      { etcd },
      { s1, e1: { ansible_host: 'bastion', ip: '192.0.2.31' }, e2: {} },
    )

  it('has separate hosts', () => {
    expect(layout(['e1'])).toEqual({ addresses: { e1: '192.0.2.31' }, problems: [] })
  })

  it.each([
    [['s2', 's1'], {}],
    [['e1'], { kubeadm_etcd_group: '' }],
    [['e1'], { kubeadm_cluster_config: { etcd: { external: {} } } }],
  ])('is left alone with %j and %j', (hosts, variables) => {
    expect(layout(hosts, variables)).toEqual({ addresses: {}, problems: [] })
  })

  it.each([
    [['s1', 'e1'], 'has the nodes s1'],
    [['e2'], 'needs an IP address'],
  ])('is refused with %j', (hosts, message) => {
    expect(layout(hosts).problems).toEqual([expect.stringContaining(message)])
  })
})

describe('the version of etcd', () => {
  const running = (release: string) => `has joined\nhas data\nrelease ${release}\n`

  it.each([
    [null, ['', ''], currentRelease],
    [null, ['', running('v3.5.26')], 'v3.5.26'],
    [null, [running('v3.5.9'), running('v3.5.26')], 'v3.5.26'],
    [null, ['release v3.5.9\n', ''], currentRelease],
    ['3.6.5', [running('v3.5.26'), ''], 'v3.6.5'],
  ])('with the setting %s and the hosts %j is %s', (given, looks, expected) => {
    const [e1, e2] = looks.map((stdout) => ({ kubeadm_etcd_look: { stdout } }))
    expect(kubeadmEtcdRelease(given, ['e1', 'e2'], { e1, e2 } as never)).toBe(expected)
  })

  it.each([
    ['v3.5.26', 1],
    [currentRelease, 0],
  ])('%s gives %i warnings in the status', (release, count) => {
    const results = [{ item: 'e1', rc: 0, stdout: running(release) }]
    expect(kubeadmEtcdStatus({}, { results }, {}, { now: 0, minDays: 30 }).warnings).toHaveLength(count)
  })
})
