import { describe, expect, it } from 'vitest'
import { entriesOf } from '../../../../roles/kube_addons/lib/plan/ownership.js'
import { planOf } from '../../../../roles/kube_addons/lib/plan/plan.js'
import { lineOf, objectOfLine } from '../../../../roles/kube_addons/lib/state/record.js'
import { chart, claim, live, map, plan, release, situationOf } from './situations.js'

describe('a namespace takes its objects along', () => {
  const namespace = live('v1 Namespace /shop')

  it('so the plan names their data', () => {
    const { deleted } = plan([namespace], [claim, live('v1 PersistentVolumeClaim other/data')], [], {
      discard_data: true,
    })
    expect(deleted).toMatchObject([{ live: namespace, losses: ['PersistentVolumeClaim shop/data'] }])
  })

  it('so it stays for a requested object, even with discard_data', () => {
    expect(plan([namespace, map], [], [map], { discard_data: true }).deleted).toEqual([])
  })
})

it.each([
  ['Argo CD', { annotations: { 'argocd.argoproj.io/tracking-id': 'a' } }],
  ['Argo CD', { labels: { 'argocd.argoproj.io/instance': 'a' } }],
  ['Flux', { labels: { 'kustomize.toolkit.fluxcd.io/name': 'a' } }],
  ['Flux', { labels: { 'helm.toolkit.fluxcd.io/name': 'a' } }],
  ['kapp', { labels: { 'kapp.k14s.io/app': 'a' } }],
  ['an ApplySet', { labels: { 'applyset.kubernetes.io/part-of': 'a' } }],
  ['kpt', { annotations: { 'config.k8s.io/owning-inventory': 'a' } }],
])('our object is not deleted once %s manages it: %j', (tool, marks) => {
  expect(plan([live(lineOf(map), {}, marks)], [])).toMatchObject({
    deleted: [],
    forgotten: [{ reason: `${tool} manages it` }],
  })
})

it('an object that someone has created again is not deleted', () => {
  const { cluster } = situationOf([], [live(lineOf(map), {}, { uid: 'another' })])
  expect(planOf({ ...situationOf([map], []), cluster, objects: [], writes: [], steps: [] })).toMatchObject({
    deleted: [],
    forgotten: [{ reason: 'tsplay did not create it' }],
  })
})

it('the upgrade of a chart protects its PVC, and what a manifest requests', () => {
  const secret = live('v1 Secret shop/key')
  const situation = situationOf([chart], [release(claim, map, secret), claim, map, secret], [chart, secret])
  const steps = [{ chart, state: 'changed', writes: [] }] as const
  expect(planOf({ ...situation, objects: [], writes: [], steps }).protects).toEqual([claim, secret])
})

it('a requested object is ours only if tsplay has created it, or will', () => {
  const [found, missing] = [live('v1 ConfigMap shop/found'), objectOfLine('v1 ConfigMap shop/missing')]
  const { requested } = entriesOf(situationOf([map], [found], [map, found, missing]))
  expect(requested.map(({ ours }) => ours)).toEqual([true, false, true])
})
