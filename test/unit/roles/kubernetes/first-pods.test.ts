import { expect, it } from 'vitest'
import { firstPods, unstartedCharts } from '../../../../roles/lib/k3s/first-pods.js'
import type { KubeObject } from '../../../../roles/lib/kubernetes/manifest.js'

const pod = (name: string, labels: object, status: object = {}, nodeName = 'new'): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels },
  spec: { nodeName },
  status: { phase: 'Pending', ...status },
})

const dns = { 'k8s-app': 'kube-dns' }
const helm = (chart: string, status?: object) =>
  pod(chart, { 'helmcharts.helm.cattle.io/chart': chart }, status)
const running = { phase: 'Running', podIP: '10.42.0.2' }

it('wakes the packaged pods without a sandbox', () => {
  const pods = [pod('dns', dns), pod('lb', { 'svccontroller.k3s.cattle.io/svcname': 'web' }), helm('traefik')]
  expect(firstPods(pods, ['new']).due).toEqual(['dns', 'lb', 'traefik'])
})

it.each([
  ["a user's pod", pod('web', { app: 'web' })],
  ["the Job of a user's chart", helm('web')],
  ['a running Helm pod', helm('traefik', running)],
  ['a pod that pulls its image', pod('dns', dns, { podIP: '10.42.0.2' })],
  ['a pod of another node', pod('dns', dns, {}, 'old')],
])('leaves %s alone', (_, other) => {
  expect(firstPods([other], ['new'])).toEqual({ waiting: [], due: [] })
})

it.each([
  [{}, ['traefik-crd']],
  [running, []],
  [{ phase: 'Succeeded' }, ['traefik']],
])("wakes Traefik's Job after that of its CRDs: %j", (status, due) => {
  const found = firstPods([helm('traefik'), helm('traefik-crd', status)], ['new'])
  expect(found.due).toEqual(due)
  expect(found.waiting).toContain('traefik')
})

it("wakes the Job of the Gateway API's CRDs before that of Traefik", () => {
  expect(firstPods([helm('traefik'), helm('gateway-api-crd')], ['new']).due).toEqual(['gateway-api-crd'])
})

const job = (status: object): KubeObject => ({
  apiVersion: 'batch/v1',
  kind: 'Job',
  metadata: { name: 'helm-install-traefik', labels: { 'helmcharts.helm.cattle.io/chart': 'traefik' } },
  spec: {},
  status,
})

it.each([
  ['nothing', [], ['traefik']],
  ['a Job without a pod', [job({})], ['traefik']],
  ['a pod without a node', [job({ active: 1 }), { ...helm('traefik'), spec: {} }], ['traefik']],
  ['the pod of another chart', [helm('traefik-crd')], ['traefik']],
  ['a pod on a node', [helm('traefik')], []],
  ['a finished Job', [job({ succeeded: 1 })], []],
])('tells from %s whether the pod of a chart is still to come', (_, found, expected) => {
  expect(unstartedCharts(found, ['traefik'])).toEqual(expected)
})
