import { describe, expect, it } from 'vitest'
import { canEnableLater, hasRotateKeys } from '../../../../roles/lib/k3s/credentials/secrets-encryption.js'
import { checkChange } from '../../../../roles/lib/k3s/upgrade/check.js'
import {
  differences,
  type ServerConfig,
  settingsProblems,
} from '../../../../roles/lib/k3s/upgrade/matching-settings.js'
import { asMessages } from '../../../support/problems.js'

describe('settings that must match on all servers', () => {
  it.each([
    [{ 'flannel-backend': 'none' }, {}, ['flannel-backend']],
    [{ 'flannel-backend': 'vxlan', 'disable-kube-proxy': false }, {}, []],
    [{ 'supervisor-metrics': true }, {}, ['supervisor-metrics']],
    [{ disable: ['traefik', 'servicelb'] }, { disable: 'servicelb' }, []],
    [{ disable: 'traefik,servicelb' }, { disable: ['traefik'] }, ['servicelb in disable']],
    [{ 'cluster-cidr': ['10.50.0.0/16', 'fd00::/56'] }, { 'cluster-cidr': '10.50.0.0/16,fd00::/56' }, []],
    [{ 'node-name': 'a' }, { 'node-name': 'b' }, []],
  ] as [ServerConfig, ServerConfig, string[]][])('%j and %j differ in %j', (a, b, found) => {
    expect(differences(a, b)).toEqual(found)
  })

  it('are compared with an unchanged running server, without revealing secrets', () => {
    const problems = settingsProblems({
      name: 's2',
      wanted: { 'agent-token': 'mine', 'cluster-cidr': '10.99.0.0/16' },
      running: { name: 's1', config: { 'agent-token': 'theirs' }, changes: false },
    })
    expect(asMessages(problems)).toEqual([
      'the agent token of s1 is not that of the inventory, and k3s would not start again after a change. ' +
        'Set agent_token as it was when the cluster was created',
      'cluster-cidr of the cluster is 10.42.0.0/16, and k3s cannot change it to 10.99.0.0/16 in an existing cluster. Set the former value: cluster-cidr: 10.42.0.0/16',
    ])
  })

  it('may change the networks of a server that fails to start', () => {
    const running = { name: 's1', config: { 'cluster-cidr': '10.42.0.0/25' }, changes: true, failing: true }
    expect(settingsProblems({ name: 's1', wanted: {}, running })).toEqual([])
  })
})

describe('secrets-encryption', () => {
  const change = (
    running: boolean,
    wanted: boolean,
    encryption: 'none' | 'off' | 'on',
    from = 'v1.34.1+k3s1',
  ) =>
    checkChange({
      node: {
        name: 's1',
        server: true,
        etcd: true,
        agent: true,
        from,
        to: from,
        cgroup: 2,
        kubeletArgs: [],
        disabled: [],
      },
      servers: [],
      settings: {
        wanted: { 'secrets-encryption': wanted },
        running: { name: 's1', config: { 'secrets-encryption': running }, changes: true },
      },
      encryption,
    }).problems

  it('cannot be enabled through the configuration of running servers', () => {
    expect(change(false, true, 'none')).toEqual([
      expect.stringMatching(
        /Secrets could no longer be read.*v1\.34\.1\+k3s1 cannot turn it on later.*upgrade, then run/,
      ),
    ])
    expect(change(false, true, 'none', 'v1.34.3+k3s3')).toEqual([
      expect.stringMatching(/Run secrets-encryption\.yaml -e enable=true/),
    ])
  })

  it('can be enabled once k3s has prepared it, and cannot be disabled while Secrets are encrypted', () => {
    expect(change(false, true, 'off', 'v1.34.3+k3s3')).toEqual([])
    expect(change(true, true, 'on')).toEqual([])
    expect(change(true, false, 'on')).toEqual([expect.stringContaining('keep secrets-encryption: true')])
    expect(change(true, false, 'off')).toEqual([])
  })

  it.each([
    ['v1.32.11+k3s3', false],
    ['v1.33.7+k3s1', false],
    ['v1.33.7+k3s3', true],
    ['v1.34.3+k3s1', false],
    ['v1.34.4+k3s1', true],
    ['v1.35.0+k3s1', false],
    ['v1.35.0+k3s3', true],
    ['v1.36.0+k3s1', true],
  ])('can be enabled on a running cluster in %s: %s', (release, expected) => {
    expect(canEnableLater(release)).toBe(expected)
  })

  it.each([
    ['v1.30.4+k3s1', false],
    ['v1.30.5+k3s1', true],
    ['v1.31.0+k3s1', false],
    ['v1.31.1+k3s1', true],
    ['v1.29.9+k3s1', false],
    ['v1.34.1+k3s1', true],
  ])('supports rotate-keys in %s: %s', (release, expected) => {
    expect(hasRotateKeys(release)).toBe(expected)
  })
})

it.each([
  [{}, { 'agent-token': 'new' }],
  [{ 'agent-token': 'old' }, { 'agent-token': 'new' }],
  [{ 'agent-token': 'old' }, {}],
])('the agent token of a running cluster cannot change from %j to %j', (config, wanted) => {
  const problems = settingsProblems({ name: 's1', wanted, running: { name: 's1', config, changes: true } })
  expect(asMessages(problems)).toEqual([expect.stringContaining('Set agent_token as it was')])
})
