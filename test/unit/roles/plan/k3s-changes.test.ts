import { expect, it } from 'vitest'
import { k3sOutdatedFiles } from '../../../../roles/k3s_service/functions/change.js'
import { k3sBeginsUpgrade } from '../../../../roles/k3s_upgrade/functions/plan.js'
import {
  kubeHandledReasons,
  kubeRestartReasons,
  kubeRuntimeNeeds,
} from '../../../../roles/kube_rolling/functions/reasons.js'
import { dueOf, type Found, type Wanted } from '../../../../roles/lib/k3s/service/change.js'
import { installation, tsplayFiles } from '../adoption/installation.js'
import { vars } from '../functions/given.js'
import { cluster, release } from './clusters.js'

it('k3s lacks a changed file until its turn', () => {
  const host = vars({ kube_restart_reasons: [{ name: 'the binary', needs: 'service' }] })
  expect(kubeRestartReasons(host, 'service')).toEqual(['the binary'])
  expect(kubeRestartReasons({ kube_restart_reasons: kubeHandledReasons(host) }, 'service')).toEqual([])
})

it.each([
  [{ kube_restart_reasons: [{ name: 'a', needs: 'service' }] }, null],
  [{ kube_restart_reasons: [{ name: 'a', needs: 'runtime' }] }, 'restart'],
  [{ kube_restart_reasons: [{ name: 'a', needs: 'pods', handled: true }] }, null],
  [
    {
      kube_restart_reasons: [
        { name: 'a', needs: 'runtime' },
        { name: 'b', needs: 'pods' },
      ],
    },
    'pods',
  ],
])('with %j, the runtime needs %s', (host, needs) => {
  expect(kubeRuntimeNeeds(vars(host))).toBe(needs)
})

it('k3s lacks only new content of the files that it reads at its start', () => {
  const file = (dest: string, read: boolean, differs: string) => ({ item: { dest, read }, differs })
  const results = [file('a', true, 'content'), file('b', false, 'content'), file('c', true, 'attributes')]
  expect(k3sOutdatedFiles({ installed: release }, [], vars({ results }), release)).toEqual(['a'])
})

const actual = { ...installation(tsplayFiles()), installed: release }
const service = { outdated: false, ready: true, running: true, previous_release: null }
const stopped = { actual: { ...actual, service: 'inactive' }, service: { ...service, running: false } }

it.each<[string, Partial<Found>, Partial<Wanted>, object]>([
  ['a converged node', {}, {}, { action: 'none' }],
  ['a new host', { actual: { ...actual, role: null } }, {}, { action: 'join' }],
  ['a stopped node', stopped, {}, { action: 'start' }],
  ['a changed file', { files: ['/psa.yaml'] }, {}, { stops: 'service', settings: [{ name: '/psa.yaml' }] }],
  ['files of an interrupted run', { service: { ...service, outdated: true } }, {}, { action: 'restart' }],
  ['a start of an interrupted run', { service: { ...service, ready: false } }, {}, { action: 'wait' }],
  ['a deleted Node', { unregistered: true }, {}, { action: 'restart', note: 'the cluster has no such node' }],
  ['new settings of the runtime', { runtime: 'restart' }, {}, { action: 'restart', keepsKubelet: true }],
  ['another cgroup driver', { runtime: 'pods' }, {}, { stops: 'pods', drain: true }],
  [
    'the move from SQLite to etcd',
    { actual: { ...actual, datastore: 'sqlite' }, files: ['/config.yaml'] },
    {},
    { note: 'k3s stops while its database is copied' },
  ],
  ['a patch release', {}, { release: 'v1.33.2+k3s1' }, { action: 'restart', warning: undefined }],
  [
    'a minor release',
    {},
    { release: 'v1.34.1+k3s1' },
    { warning: expect.stringContaining('cannot go back') },
  ],
  [
    'another policy of the CPU manager',
    { files: ['/config.yaml'] },
    {
      settings: {
        ...actual,
        settings: { ...actual.settings, 'kubelet-arg': ['v=2', 'cpu-manager-policy=static'] },
      },
    },
    { warning: undefined, advice: expect.stringMatching(/drain the node.*cpu_manager_state/) },
  ],
  [
    'another flannel backend',
    { files: ['/config.yaml'] },
    { settings: { ...actual, settings: { ...actual.settings, 'flannel-backend': 'host-gw' } } },
    { warning: undefined, advice: expect.stringMatching(/^a change of flannel-backend needs a reboot/) },
  ],
])('decides the change for %s', (_, found, wanted, change) => {
  const due = dueOf(
    { actual, service, release, files: [], unregistered: false, runtime: null, ...found },
    {
      host: 's1',
      release,
      settings: actual,
      creates: false,
      etcd: true,
      withoutNetwork: false,
      saves: true,
      ...wanted,
    },
  )
  expect(due.change).toMatchObject(change)
})

it.each([
  ['no server is upgraded', ['v1', 'v1'], [], true],
  ['the first server is upgraded', ['v2', 'v1'], [], false],
  ['a server outside the run is upgraded', ['v1'], ['v2'], false],
  ['the cluster is new', [null], [], false],
  ['the release stays', ['v2'], [], false],
])('decides on the snapshot before an upgrade if %s', (_, releases, others, expected) => {
  const servers = releases.map((from, at) => ({ name: `s${at}`, from, to: 'v2' }))
  const { state } = cluster(
    servers.map(({ name, from }) => (from ? { name, release: from } : { name, is: 'new' })),
  )
  expect(
    k3sBeginsUpgrade(
      state,
      servers,
      others.map((from) => ({ name: 's9', from, to: from })),
    ),
  ).toBe(expected)
})
