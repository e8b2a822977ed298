import { describe, expect, it } from 'vitest'
import {
  k3sCanAsk,
  k3sChangesRelease,
  k3sDrains,
  k3sDriversMayDiffer,
  k3sFailure,
  k3sRestart,
} from '../../../../roles/k3s_service/functions/service.js'
import { vars } from './given.js'

describe('k3sRestart', () => {
  const loaded = { k3s_state: { outdated: false } }
  const file = (read: boolean) => ({ results: [{ changed: true, item: { read } }] })

  it.each([
    ['does not restart k3s if nothing changed', {}, false],
    ['restarts k3s for changes left by an interrupted run', { k3s_state: { outdated: true } }, true],
    ['restarts k3s if config.yaml changed', { k3s_config_file: { changed: true } }, true],
    ['restarts k3s if a file that it reads at startup changed', { k3s_unit_files: file(true) }, true],
    [
      'does not restart k3s if the changed file takes effect without a restart',
      { k3s_unit_files: file(false) },
      false,
    ],
    ['restarts k3s if its binary changed', { k3s_copied: { results: [{ changed: true }] } }, true],
    [
      'does not restart k3s if only the images changed',
      { k3s_copied: { results: [{ changed: false }, { changed: true }] } },
      false,
    ],
    [
      'restarts k3s if it has not yet detected the NVIDIA runtime',
      { k3s_nvidia: { stdout: 'unseen' } },
      true,
    ],
    [
      'restarts k3s if node_prep changed a k3s config drop-in',
      {
        node_prep_written: {
          results: [{ changed: true, item: { path: '/etc/rancher/k3s/config.yaml.d/05.yaml' } }],
        },
      },
      true,
    ],
    [
      'does not restart k3s if node_prep changed a sysctl file',
      { node_prep_written: { results: [{ changed: true, item: { path: '/etc/sysctl.d/90.conf' } }] } },
      false,
    ],
    [
      'restarts k3s if node_prep removed a drop-in of its unit',
      { node_prep_gone: { results: [{ changed: true, item: '/u/k3s.service.d/10.conf' }] } },
      true,
    ],
  ])('%s', (_, given, expected) => {
    expect(k3sRestart(vars({ ...loaded, ...given }))).toBe(expected)
  })
})

describe('a release change', () => {
  const running = { k3s: { service: 'active' } }
  const change = {
    k3s_from_release: 'v1.33.1+k3s1',
    k3s_release: 'v1.34.1+k3s1',
    k3s_previous_release: null,
    facts: running,
  }

  it.each([
    ['is detected on a running node', {}, true],
    ['is not detected if the release stays the same', { k3s_release: 'v1.33.1+k3s1' }, false],
    ['is not detected on a stopped node', { facts: { k3s: { service: 'inactive' } } }, false],
    [
      'is detected on a stopped node whose upgrade was interrupted',
      { facts: { k3s: { service: 'inactive' } }, k3s_previous_release: 'v1.33.1+k3s1' },
      true,
    ],
    ['is not detected on a new node', { k3s_from_release: null }, false],
  ])('%s', (_, given, expected) => {
    expect(k3sChangesRelease(vars({ ...change, ...given }))).toBe(expected)
  })

  const node = {
    ...change,
    k3s_is_node: true,
    kube_members: ['a', 'b'],
    k3s_changes_release: true,
    cluster_upgrade_drain: 'auto',
  }
  it.each([
    ['drains the node for a new minor version', {}, true],
    ['does not drain the node for a patch release', { k3s_release: 'v1.33.2+k3s1' }, false],
    [
      'drains the node for a patch release if cluster_upgrade_drain is always',
      { k3s_release: 'v1.33.2+k3s1', cluster_upgrade_drain: 'always' },
      true,
    ],
    ['does not drain the node if cluster_upgrade_drain is never', { cluster_upgrade_drain: 'never' }, false],
    ['does not drain the only node', { kube_members: ['a'] }, false],
    ['drains again after an interruption', { kube_drained_before: true, k3s_changes_release: false }, true],
    ['does not drain a server without an agent', { k3s_is_node: false, kube_drained_before: true }, false],
  ])('%s', (_, given, expected) => {
    expect(k3sDrains(vars({ ...node, ...given }))).toBe(expected)
  })
})

it.each([
  [{ k3s_kubectl_host: 'a', kube_is_server: true }, true],
  [{ k3s_kubectl_host: 'b', kube_is_server: false }, true],
  [{ k3s_kubectl_host: 'b', kube_is_server: true }, true],
  [{ k3s_kubectl_host: 'c', kube_is_server: true }, false],
  [{ k3s_kubectl_host: 'b', kube_is_server: true, k3s_is_node: false }, false],
])('detects whether a server can be queried about a node: %j', (given, expected) => {
  const hostvars = {
    b: { kube_own_facts: { k3s: { service: 'active' } } },
    c: { kube_own_facts: { k3s: { service: null } } },
  }
  expect(k3sCanAsk(vars({ inventory_hostname: 'a', k3s_is_node: true, hostvars, ...given }))).toBe(expected)
})

it.each([
  [{}, false],
  [{ container_runtime: 'docker' }, true],
  [{ cgroup_driver: 'systemd' }, true],
  [{ kube_kubelet_driver: 'systemd' }, true],
  [{ containerd_config_extra: '[a]' }, true],
])('detects whether the cgroup drivers of kubelet and the runtime may differ: %j', (given, expected) => {
  const defaults = { container_runtime: 'k3s', cgroup_driver: 'auto', kube_kubelet_driver: null }
  expect(k3sDriversMayDiffer(vars({ ...defaults, ...given }))).toBe(expected)
})

it('formats a failure with the reason first and the next step last', () => {
  const failed = { msg: 'k3s failed\nmore', stderr: 'a\nJob for k3s.service failed\n' }
  const given = {
    k3s_unit: 'k3s',
    k3s_from_release: 'v1',
    ansible_failed_result: failed,
    k3s_log_errors: { text: ['the port is in use'] },
    k3s_rolled_back: { changed: true },
  }
  expect(k3sFailure(vars(given)).split('\n  ')).toEqual([
    'k3s failed: Job for k3s.service failed',
    'the port is in use',
    'k3s v1 runs again',
    'Nothing else was changed. Once this is repaired, the same command continues from here.',
  ])
  expect(k3sFailure(vars({ k3s_unit: 'k3s', k3s_from_release: null }))).toMatch(/^k3s does not run\n/)
})
