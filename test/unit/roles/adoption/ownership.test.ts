import { describe, expect, it } from 'vitest'
import { readIdentity } from '../../../../roles/lib/cluster/identity.js'
import { type Installations, readOthers } from '../../../../roles/lib/ownership/installations.js'
import { findCluster, identityOf, ownerOf } from '../../../../roles/lib/ownership/owner.js'
import { describeHosts, remainingData } from '../../../../roles/lib/ownership/reset-report.js'
import {
  configPath,
  dataDir,
  installation,
  installerUnit,
  pem,
  tsplayFiles,
  unitPath,
} from './installation.js'

const ca = `${dataDir}/agent/server-ca.crt`
const formerCaFile = (name: string) => ({
  '/etc/rancher/k3s/.tsplay-former-cas': `${readIdentity(pem(name), '')!.ca}\n`,
})
const host = (files: Record<string, string>, more: string[] = [], others: string[] = []): Installations => ({
  k3s: installation(files, ...more),
  ...readOthers(others),
})
const node = (...chain: string[]) => host({ [unitPath]: installerUnit('server'), [ca]: pem(...chain) })
const ownerAmong = (servers: readonly (Installations | null)[], local: Installations | null) =>
  ownerOf(
    'h',
    local,
    findCluster(
      'k3s',
      servers.map((each, at) => [`s${at + 1}`, each]),
      ['192.0.2.1'],
    ),
  )

describe('ownerOf', () => {
  const agentJoinedTo = (address: string) =>
    host({ [unitPath]: installerUnit('agent', ['-s', `https://${address}:6443`]), [ca]: pem('a') })

  it.each([
    ['an empty host', [node('a')], host({}), 'none', false],
    [
      'a host on which tsplay was interrupted while joining it',
      [node('a')],
      host(tsplayFiles()),
      'none',
      true,
    ],
    [
      'a host whose reset was interrupted',
      [node('a')],
      host({}, ['exists /etc/rancher/.tsplay-reset']),
      'none',
      true,
    ],
    [
      'a host with k3s from another installer that never joined a cluster',
      [node('a')],
      host({ [unitPath]: installerUnit('agent') }),
      'none',
      false,
    ],
    ['a node with the same CA as the servers', [host({}), node('a')], node('a'), 'this', true],
    ['a node with a different CA', [node('a')], node('b'), 'other', false],
    [
      'a node installed by tsplay with a different CA',
      [node('a')],
      host({ ...tsplayFiles(), [ca]: pem('b') }),
      'other',
      false,
    ],
    [
      'a host with data from another cluster but no service',
      [node('a')],
      host({ [ca]: pem('b') }),
      'other',
      false,
    ],
    [
      'a node with a different CA under the same root',
      [node('a', 'root')],
      node('b', 'root'),
      'other',
      false,
    ],
    [
      'a node that still has the old CA after a rotation, if the new chain includes it',
      [node('new', 'a')],
      node('a'),
      'this',
      true,
    ],
    [
      'a node that still has the CA from before a restore',
      [host({ [ca]: pem('backup'), ...formerCaFile('a') })],
      node('a'),
      'this',
      true,
    ],
    [
      'a server whose CA was moved aside by a restore',
      [node('a')],
      host({ ...tsplayFiles(), ...formerCaFile('a') }),
      'this',
      true,
    ],
    [
      'the first server when most servers have a different CA',
      [node('b'), node('a'), node('a')],
      node('b'),
      'other',
      false,
    ],
    ['the second of two servers with different CAs', [node('a'), node('b')], node('b'), 'other', false],
    [
      'an agent when k3s is not installed on any server',
      [host({})],
      agentJoinedTo('192.0.2.1'),
      'other',
      false,
    ],
    [
      'an agent with one empty server and one that is down',
      [host({}), null],
      agentJoinedTo('192.0.2.1'),
      'this',
      false,
    ],
    [
      'an agent with another CA than the one server that is up',
      [node('b'), null],
      agentJoinedTo('192.0.2.1'),
      'other',
      false,
    ],
    [
      'a node with the CA of most servers, which only one of them links',
      [node('x'), node('x'), node('a'), node('b'), node('c', 'a', 'b')],
      node('b'),
      'this',
      true,
    ],
    [
      'a server with the CA of the fewest servers, after two rotations',
      [node('x'), node('x'), node('a'), node('b', 'a'), node('c', 'b')],
      node('x'),
      'other',
      false,
    ],
    ['an agent whose servers are down', [null], agentJoinedTo('192.0.2.1'), 'this', false],
    [
      'an agent that joined an unknown address, while the servers are down',
      [null],
      agentJoinedTo('192.0.2.9'),
      'unreadable',
      false,
    ],
    [
      'a host with a datastore but no CA',
      [node('a')],
      host({}, [`exists ${dataDir}/server/db/state.db`]),
      'unreadable',
      false,
    ],
    [
      'a host whose files only root can read',
      [node('a')],
      host({}, [`unreadable ${configPath}`]),
      'unreadable',
      false,
    ],
    ['a kubeadm node', [node('a')], host({}, [], ['exists kubelet.conf']), 'other', false],
    ['an RKE2 node', [node('a')], host({}, [], ['other rke2']), 'other', false],
    ['a host that is down', [node('a')], null, 'unreachable', false],
  ])('classifies %s', (_, servers, local, state, removable) => {
    expect(ownerAmong(servers, local)).toMatchObject({ state, removable })
  })

  it.each([
    ['an empty host', host({}), null],
    ['a host with the files of tsplay', host(tsplayFiles()), null],
    [
      'a k3s of another installer',
      host({ [unitPath]: installerUnit('agent') }),
      expect.stringContaining('did not install'),
    ],
  ])('leaves %s alone only with a reason', (_, local, reason) => {
    expect(ownerAmong([node('a')], local).reason).toEqual(reason)
  })

  it('leaves a node of k3s alone in an inventory for kubeadm', () => {
    expect(ownerOf('h', node('a'), findCluster('kubeadm', [], []))).toMatchObject({
      state: 'other',
      removable: false,
    })
  })
})

it.each([
  ['a node of this cluster', { ...node('a'), hostname: 'web' }, { node: 'web', machine: null, joined: true }],
  [
    'a node of another cluster',
    { ...node('b'), hostname: 'web' },
    { node: 'web', machine: null, joined: false },
  ],
  ['an unreadable host', host({}, [`unreadable ${configPath}`]), null],
  ['a host that is down', null, null],
])('the identity of %s', (_, local, identity) => {
  expect(identityOf(local, findCluster('k3s', [['s1', node('a')]], []))).toEqual(identity)
})

it('the reset report groups hosts by cluster', () => {
  const hosts = Object.entries({ a: node('a'), b: node('b'), c: node('a'), d: host({}), e: null })
  expect(describeHosts(hosts, 'k3s').map((line) => line.replace(/\b[0-9a-f]{12}\b/, 'X'))).toEqual([
    'these hosts belong to 2 different clusters, and all of them will be reset',
    'the cluster with the CA X: a, c',
    'the cluster with the CA X: b',
    'no cluster: d',
    'unreachable: e',
  ])
})

it('the reset report lists data outside the data directory', () => {
  const config = `datastore-endpoint: https://db\netcd-snapshot-dir: ${dataDir}/server/own\ndefault-local-storage-path: /volumes\n`
  const server = host(tsplayFiles(config), ['data /old', 'exists /old/server/db/state.db'])
  expect(remainingData([['s1', server]])).toEqual([
    'the external database',
    'the volumes in /volumes on s1',
    'the datastore in /old on s1',
  ])
})

it.each([undefined, ''])('the CA file %j identifies no cluster, unless a CA was replaced', (file) => {
  const ca = 'a'.repeat(64)
  expect([readIdentity(file, ''), readIdentity(file, `${ca}\n`)]).toEqual([null, { ca, related: [] }])
})
