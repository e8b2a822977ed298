import { expect, it } from 'vitest'
import { kubeadmAddonPlan } from '../../../../roles/kubeadm_cluster/functions/addons.js'
import { appliedHashes } from '../../../../roles/lib/kubeadm/addons.js'
import { wantedState } from '../../../../roles/lib/kubeadm/state.js'
import type { NodeSettings } from '../../../../roles/lib/kubeadm/types.js'
import { readStored } from '../../../support/stored.js'
import { settings } from './given.js'

const before = settings('s1')
const withCluster = (more: object) => settings('s1', { cluster: { ...before.cluster, ...more } })
const newFlag = withCluster({ scheduler: { extraArgs: [{ name: 'v', value: '1' }] } })

const object = (kind: string, name: string, fieldsV1: object) => ({
  kind,
  metadata: {
    name,
    managedFields: [
      { manager: 'kubeadm', fieldsV1: { 'f:spec': { 'f:selector': {} } } },
      { manager: 'kubectl', fieldsV1 },
    ],
  },
})
const pod = {
  'f:containers': { 'k:{"name":"coredns"}': { 'f:image': {} } },
  'f:nodeSelector': { 'f:pool': {} },
}
const restarted = {
  'f:metadata': { 'f:annotations': { '.': {}, 'f:kubectl.kubernetes.io/restartedAt': {} } },
}
const objects = [
  object('Deployment', 'coredns', { 'f:spec': { 'f:replicas': {}, 'f:template': { 'f:spec': pod } } }),
  object('DaemonSet', 'kube-proxy', {
    'f:spec': { 'f:template': restarted },
    'f:status': { 'f:numberReady': {} },
  }),
  object('ConfigMap', 'kube-proxy', { 'f:data': { 'f:config.conf': {} } }),
]
const dnsLoss = expect.stringContaining('coredns: containers[coredns].image, nodeSelector.pool. ')
const proxyLoss = expect.stringContaining('ConfigMap kube-system/kube-proxy: data.config.conf. ')

function plan(node: NodeSettings, items = objects, upgrades = false) {
  const wanted = wantedState(node)
  const applied = appliedHashes([wantedState(before)], wanted, [])
  return kubeadmAddonPlan(node, items as never, { applied, wanted, upgrades })
}

it.each([
  ['a flag of the scheduler', newFlag, ['kube-proxy', 'coredns'], []],
  ['the image of CoreDNS', withCluster({ dns: { imageTag: 'v2' } }), ['kube-proxy'], [dnsLoss]],
  ['the mode of kube-proxy', settings('s1', { proxy: { mode: 'ipvs' } }), ['coredns'], [proxyLoss]],
  ['the registry', withCluster({ imageRepository: 'example.org' }), [], [proxyLoss, dnsLoss]],
])('a change of %s replaces only the addons that read it', (_, node, kept, risks) => {
  expect(plan(node)).toMatchObject({ kept, extras: { risks } })
})

it('names the edits that an upgrade drops', () => {
  expect(plan(before, objects, true).extras.risks).toEqual([proxyLoss, dnsLoss])
})

it('plans a deleted addon, unless it is disabled', () => {
  expect(plan(newFlag, objects.slice(0, 1))).toMatchObject({
    kept: ['coredns'],
    extras: {
      apply: ['DaemonSet kube-system/kube-proxy'],
      warnings: [expect.stringContaining('proxy.disabled')],
    },
  })
  expect(plan(withCluster({ proxy: { disabled: true } }), []).extras.apply).toEqual([
    'Deployment kube-system/coredns',
  ])
})

it.each([
  [['scheduler.extraArgs.v'], []],
  [['patch corednsdeployment.spec.minReadySeconds'], ['dns_addon']],
  [['kube-proxy.mode'], ['proxy_addon']],
  [[], ['proxy_addon', 'dns_addon']],
])('on a server of 0.7.0, the differences %j outdate %j', (names, outdated) => {
  const wanted = wantedState(newFlag)
  const applied = appliedHashes(
    [{ cluster: wantedState(before).cluster }],
    wanted,
    names.map((name) => ({ name })),
  )
  expect((['proxy_addon', 'dns_addon'] as const).filter((key) => applied[key] !== wanted[key])).toEqual(
    outdated,
  )
})

it('the stored hashes of the addons hold until their own inputs change', () => {
  const { s1 } = JSON.parse(readStored('kubeadm-state-addons.json'))
  const outdated = (next: NodeSettings) => {
    const wanted = wantedState(next)
    const applied = appliedHashes([s1], wanted, [])
    return (['proxy_addon', 'dns_addon'] as const).filter((key) => applied[key] !== wanted[key])
  }
  expect([outdated(newFlag), outdated(withCluster({ dns: { imageTag: 'v2' } }))]).toEqual([[], ['dns_addon']])
})

it('the stored hashes of the controllers hold for the same settings', () => {
  expect(wantedState(before)).toMatchObject(JSON.parse(readStored('unproven-controllers/kubeadm-state.json')))
})
