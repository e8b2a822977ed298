import { describe, expect, it } from 'vitest'
import { etcdProblem } from '../../../../roles/lib/kubeadm/guards.js'
import { phasesOf } from '../../../../roles/lib/kubeadm/phases.js'
import { readStored } from '../../../support/stored.js'
import { fresh, joined, member, plan, queryResult, settings } from './given.js'

const threeServers = ['s1', 's2', 's3']
const audit = { files: { 'audit.yaml': 'rules' } }
const next = { release: 'v1.34.3' }

describe('a new cluster', () => {
  it('is created by the first server', () => {
    expect(plan([...threeServers, 'a1'].map((name) => fresh(name)))).toMatchObject({
      ...{ init: ['s1'], join_servers: ['s2', 's3'], join_agents: ['a1'], problems: '' },
    })
  })

  it('is not created if some servers are outside the run', () => {
    expect(plan([fresh('s1')], { servers: threeServers }).problems).toMatch(
      /a new cluster needs all servers, but --limit excludes s2, s3/,
    )
  })

  it('is not created if a server has data but does not respond', () => {
    const planned = plan([fresh('s1'), joined('s2'), joined('s3')], { answers: [] })
    expect(planned).toMatchObject({
      init: [],
      problems: expect.stringMatching(/no API server is reachable, so no host/),
    })
  })

  it('is not created if an agent has already joined a cluster', () => {
    expect(plan([fresh('s1'), joined('a1')]).problems).toMatch(/a1 joined one/)
  })

  it('is completed by the server that started it, even if the inventory was reordered', () => {
    const hosts = [fresh('s2'), fresh('s1', { has_data: true, state: { begun: 'init' } }), fresh('s3')]
    expect(plan(hosts, { answers: [queryResult('s1', ['s1'])] })).toMatchObject({
      init: ['s1'],
      api_host: 's1',
      problems: '',
    })
  })
})

describe('a server', () => {
  it('rejoins through another server after being reinstalled', () => {
    const planned = plan([fresh('s1'), joined('s2'), joined('s3')], {
      answers: [queryResult('s2', threeServers)],
    })
    expect(planned).toMatchObject({ init: [], join_servers: ['s1'], api_host: 's2', problems: '' })
  })

  it('rejoins after an unfinished join, but never through itself', () => {
    const hosts = [fresh('s2', { has_data: true, ca: 'ca', state: { begun: 'join' } }), joined('s1')]
    const answers = ['s2', 's1'].map((host) => queryResult(host, ['s1'], [member('s1'), member('s2')]))
    expect(plan(hosts, { answers })).toMatchObject({ join_servers: ['s2'], api_host: 's1', problems: '' })
  })

  it('rejoins if etcd does not list it, regardless of its files', () => {
    const answers = [queryResult('s1', threeServers, [member('s1'), member('s2')])]
    expect(
      plan(
        threeServers.map((name) => joined(name)),
        { answers },
      ).join_servers,
    ).toEqual(['s3'])
  })

  it('restarts its kubelet instead of rejoining if only its Node object is missing', () => {
    const planned = plan([joined('s1')], { answers: [queryResult('s1', [], [member('s1')])] })
    expect(planned).toMatchObject({ join_servers: [], server_kubelets: ['s1'] })
  })

  it('does not rejoin if it has the data of another cluster', () => {
    const planned = plan([joined('s1'), joined('s2', {}, { ca: 'other' })], {
      answers: [queryResult('s1', ['s1'])],
    })
    expect(planned.problems).toMatch(/s2 belongs to another cluster/)
  })

  it('does not rejoin if a healthy member has its name', () => {
    const answers = [queryResult('s1', ['s1'], [member('s1'), member('s2', { address: '192.0.2.99' })])]
    const joining = fresh('s2', { ca: 'ca', state: { begun: 'join' } })
    expect(plan([joined('s1'), joining], { answers }).problems).toMatch(
      /working node s2 with another address/,
    )
  })
})

describe('changes', () => {
  it('are empty for a cluster that matches the inventory', () => {
    const { api_host: _, answer: __, ...steps } = plan([...threeServers, 'a1'].map((name) => joined(name)))
    expect(Object.values(steps).flat().filter(Boolean)).toEqual([])
  })

  it('do not depend on the order of keys', () => {
    expect(fresh('s1', {}, { proxy: { a: 1, b: 2 } }).wanted).toEqual(
      fresh('s1', {}, { proxy: { b: 2, a: 1 } }).wanted,
    )
  })

  it('are applied to a broken server first', () => {
    const answers = ['s1', 's2'].map((host) => queryResult(host, threeServers))
    expect(
      plan(
        threeServers.map((name) => joined(name, audit)),
        { answers },
      ).configure,
    ).toEqual(['s3', 's1', 's2'])
  })

  it('are applied to the only server even if its API is down', () => {
    expect(plan([joined('s1', audit)], { answers: [] })).toMatchObject({ configure: ['s1'], problems: '' })
  })

  it('do not overwrite an edited manifest unless forced', () => {
    const hosts = [joined('s1', next, { edited: ['kube-apiserver.yaml'] })]
    expect(plan(hosts).problems).toMatch(/kube-apiserver.yaml was edited/)
    expect(plan(hosts, { force: true }).problems).toBe('')
  })

  it('to the API address are rejected', () => {
    const cluster = { ...settings('a1').cluster, controlPlaneEndpoint: 'api:6443' }
    expect(plan([joined('s1'), joined('a1', { cluster })]).problems).toMatch(
      /a1 joined with api_endpoint 192.0.2.10:8443/,
    )
  })

  it('are rejected while a restore is unfinished', () => {
    for (const state of [{ begun: 'restore' }, { rebuilding: 'yes' }])
      expect(plan([joined('s1', {}, { state })]).problems).toMatch(/repeat restore.yaml/)
  })
})

describe('an upgrade', () => {
  it.each([
    [true, [{ host: 's1', action: 'snapshot' }]],
    [false, []],
  ])('saves an etcd on other hosts only if tsplay runs it: %s', (etcd_hosts, changes) => {
    const hosts = [joined('s1', next)]
    const phases = phasesOf(hosts, plan(hosts, { mode: 'upgrade', etcd: false, etcd_hosts }))
    expect(phases.find(({ name }) => name === 'kubeadm-etcd')!.changes).toEqual(changes)
  })

  it('saves the data, applies the upgrade once, and joins no new nodes', () => {
    expect(
      plan([...threeServers.map((name) => joined(name, next)), fresh('a1', {}, next)], { mode: 'upgrade' }),
    ).toMatchObject({
      ...{
        saves: 'before-upgrade',
        applies: 's1',
        upgrade: threeServers,
        server_kubelets: threeServers,
        join_agents: [],
        problems: '',
      },
    })
  })

  it('keeps its backup when etcd changes later', () => {
    const hosts = threeServers.map((name) =>
      joined(name, {}, { state: { etcd: 'former', control_plane: 'former' } }),
    )
    expect(plan(hosts)).toMatchObject({ saves: 'before-etcd-change', upgrade: [] })
  })

  it('resumes on the server that started it, and keeps the first snapshot', () => {
    const hosts = threeServers.map((name) =>
      joined(name, next, name === 's2' ? { state: { begun: 'upgrade' } } : {}),
    )
    expect(plan(hosts)).toMatchObject({ saves: null, applies: 's2', upgrade: ['s2', 's1', 's3'] })
  })

  it.each([
    [[joined('s1', { ...next, ...audit })], {}, /would change together/],
    [[joined('s1', next)], { servers: threeServers }, /needs all servers/],
    [[joined('s1', next), fresh('a1', {}, next)], { mode: 'scale' as const }, /s1 runs v1.33.4/],
  ])('is rejected: %#', (hosts, changes, reason) => {
    expect(plan(hosts, changes).problems).toMatch(reason)
  })

  it.each([
    ['3.5.21', '3.6.5-0', /needs 3.5.26 or later/],
    ['3.5.26', '3.6.5-0', /^null$/],
    ['3.5.21', '3.5.24-0', /^null$/],
    ['3.6.5', '3.5.26-0', /cannot read/],
    ['3.6.5', 'latest', /unknown/],
  ])('checks the etcd version change from %s to %s', (version, tag, expected) => {
    expect(String(etcdProblem([member('s1', { version })], ['k8s/pause:3.10', `k8s/etcd:${tag}`]))).toMatch(
      expected,
    )
  })
})

describe.each(['kubeadm-state.json', 'kubeadm-state-addons.json'])('nodes with the stored %s', (fixture) => {
  const states = JSON.parse(readStored(fixture))
  const recorded = (name: string, changes = {}) => {
    const host = joined(name, changes)
    return { ...host, facts: { ...host.facts, state: states[name] } }
  }

  it('get the same plan as nodes without changes', () => {
    expect(plan([recorded('s1'), recorded('a1')])).toEqual(plan([joined('s1'), joined('a1')]))
  })

  it('cannot change their address', () => {
    expect(plan([recorded('s1'), recorded('a1', { addresses: '192.0.2.99' })]).problems).toContain(
      'a1 joined with cluster_node_ip 192.0.2.21, which cannot change to 192.0.2.99',
    )
  })
})

it.each(['corednsdeployment', 'kubeproxydaemonset'])(
  'a patch for %s is uploaded, and restarts no server',
  (target) => {
    const hosts = [joined('s1', { patches: [{ target, patch: { spec: { minReadySeconds: 1 } } }] })]
    expect(plan(hosts)).toMatchObject({ upload: ['s1'], configure: [], problems: '' })
  },
)
