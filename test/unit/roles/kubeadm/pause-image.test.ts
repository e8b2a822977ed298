import { expect, it } from 'vitest'
import { kubeadmWithRuntimes } from '../../../../roles/kubeadm_cluster/functions/plan.js'

it('plans a conditional restart of the runtime while the new pause image is unknown', () => {
  const hostvars = {
    upgraded: { kubeadm_may_change_pause: true },
    configured: { kubeadm_may_change_pause: true, kubeadm_restarts_runtime: true },
    unchanged: {},
  }
  const phases = [{ name: 'kubeadm-runtime' as const, changes: [] }]
  const { changes } = kubeadmWithRuntimes(phases, Object.keys(hostvars), hostvars)[0]!
  expect(changes.map(({ host, action, condition }) => [host, action, condition])).toEqual([
    ['upgraded', 'restart', 'if the new version has another pause image'],
    ['configured', 'restart', undefined],
  ])
})
