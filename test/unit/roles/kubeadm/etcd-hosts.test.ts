import { describe, expect, it } from 'vitest'
import { newAuthority, newKey, signCertificate } from '../../../../roles/kube_ca/lib/sign.js'
import { kubeadmEtcdGroup } from '../../../../roles/kubeadm_cluster/functions/etcd-group.js'
import { kubeadmEtcdWanted } from '../../../../roles/kubeadm_etcd/functions/etcd.js'
import { etcdProblems } from '../../../../roles/kubeadm_etcd/lib/guards.js'
import { parseLook } from '../../../../roles/kubeadm_etcd/lib/look.js'
import { planEtcd } from '../../../../roles/kubeadm_etcd/lib/plan.js'
import type { EtcdHost, EtcdRequest, Look, Server } from '../../../../roles/kubeadm_etcd/lib/types.js'

const addressOf = (name: string) => `192.0.2.3${name[1]}`
const authority = newAuthority('etcd', Date.now())
const certificate = (name: string) =>
  signCertificate(authority, { name, usages: ['server'], hosts: [addressOf(name)] }, newKey(), Date.now())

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
