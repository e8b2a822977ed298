import { expect, it } from 'vitest'
import { k3sCheckpoint } from '../../../../roles/k3s_cluster/functions/checkpoint.js'
import { kubeRollbackLines } from '../../../../roles/kube_rolling/functions/rollback.js'
import { kubeadmCheckpoint } from '../../../../roles/kubeadm_node/functions/checkpoint.js'
import type { Change } from '../../../../roles/lib/state/request.js'

const change: Change = {
  host: 's1',
  action: 'restart',
  stops: 'service',
  release: { from: 'v1.34.1', to: 'v1.34.1' },
}
const layout = {
  config: '/etc/rancher/k3s',
  data: '/var/lib/rancher/k3s',
  units: '/etc/systemd/system',
  unit: 'k3s',
}
const ofK3s = (actual: object, loaded: string[], more: Partial<Change> = {}) =>
  k3sCheckpoint(layout, { managed: true, service: 'active', unit: 'k3s', ...actual } as never, loaded, {
    ...change,
    ...more,
  })

it.each<Partial<Change>>([{ release: { from: 'v1.33.1', to: 'v1.34.1' } }, { stops: 'pods' }])(
  'the change %j deletes the checkpoint',
  (more) => {
    expect(ofK3s({}, ['d', 'ready'], more).paths).toEqual([])
    expect(kubeadmCheckpoint('kubelet', { kubelet: 'd' }, { ...change, ...more }).paths).toEqual([])
  },
)

it('a one-way change of k3s is not undone, and names the restore', () => {
  const warning = 's1 moves its data from SQLite to etcd'
  expect(ofK3s({}, ['d', 'ready'], { warning }).paths).toEqual([])
  expect(kubeRollbackLines('none', { ...change, warning }).join()).toMatch(
    /not undone: s1 moves.*restore\.yaml/,
  )
})

it.each([
  [{}, ['d', 'ready'], 'd'],
  [{}, ['d', 'started'], null],
  [{}, [], null],
  [{ managed: false }, [], 'adoption'],
])('k3s %j with the record %j has the mark %s', (actual, loaded, mark) => {
  expect(ofK3s(actual, loaded)).toMatchObject({
    mark,
    paths: expect.arrayContaining(['/etc/rancher/k3s/config.yaml']),
  })
})

it('an unfinished change of the control plane has no mark, and a finished one has its state', () => {
  expect(kubeadmCheckpoint('control-plane', { etcd: 'e' }, change).mark).toBeNull()
  const { mark, paths } = kubeadmCheckpoint('control-plane', { control_plane: 'c', etcd: 'e' }, change)
  expect(JSON.parse(mark!)).toEqual({
    control_plane: 'c',
    etcd: 'e',
    mounted: null,
    controller_manager: null,
    scheduler: null,
  })
  expect(paths).toContain('/etc/kubernetes/pki/apiserver.key')
})
