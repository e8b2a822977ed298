import { describe, expect, it } from 'vitest'
import {
  k3sChangesRelease,
  k3sDriversMayDiffer,
  k3sFailure,
} from '../../../../roles/k3s_service/functions/service.js'
import { vars } from './given.js'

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
