import { expect, it } from 'vitest'
import { k3sPolicySupport } from '../../../../roles/kube_addons/functions/addons.js'
import { k3sCharts } from '../../../../roles/kube_addons/functions/charts.js'
import {
  planEnforcer,
  policyProblems,
  policySupport,
} from '../../../../roles/lib/kubeadm/network-policies.js'
import type { KubeObject } from '../../../../roles/lib/kubernetes/manifest.js'
import { planOf } from '../../../../roles/lib/objects/plan/plan.js'
import { live, situationOf } from '../plan/situations.js'

const [flannel, usersCopy] = ['ghcr.io/flannel-io/flannel:v0.28.4', 'example.com/kube-network-policies:v1']
const cluster = (hasOurs: boolean, ...images: string[]) => ({ policies: ['shop/deny'], hasOurs, images })
const kinds = (objects: readonly KubeObject[]) =>
  objects
    .map(({ kind }) => kind)
    .sort()
    .join()
const grants = 'ClusterRole,ClusterRoleBinding,ServiceAccount'
const all = 'ClusterRole,ClusterRoleBinding,DaemonSet,ServiceAccount'

it.each([
  ['leaves a cluster without it alone', false, cluster(false), false, '', '', /^$/],
  ['warns before it enforces existing policies', true, cluster(false), false, all, '', /shop\/deny will be/],
  ['keeps it', true, cluster(true), true, all, '', /^$/],
  ['removes it', false, cluster(true), true, '', all, /no longer enforce shop\/deny/],
  ["gives way to the user's copy", true, cluster(true, usersCopy), true, grants, 'DaemonSet', /^$/],
])('the plan of the enforcer %s', (_title, isWanted, found, hasAccount, present, absent, risk) => {
  const plan = planEnforcer(isWanted, 'image', found, hasAccount)
  expect([kinds(plan.present), kinds(plan.absent)]).toEqual([present, absent])
  expect(plan.risks.join()).toMatch(risk)
})

it.each([
  [cluster(true), 'flannel', 'bound', /^$/],
  [cluster(true), 'flannel', 'idle', /does not run on a1/],
  [cluster(true), 'flannel', 'missing', /kernel of a1 lacks/],
  [cluster(false, usersCopy), 'bridge', 'missing', /kernel of a1 lacks/],
  [cluster(false, 'kube-router'), 'bridge', 'missing', /^$/],
  [cluster(false, flannel), 'none', 'idle', /nothing in the cluster enforces/],
  [cluster(false), 'none', 'idle', /^$/],
  [{ ...cluster(true), policies: [] }, 'flannel', 'missing', /^$/],
] as const)('the status of %j with %s and the queue %s', (found, network, queue, expected) => {
  expect(policyProblems(found, network, { a1: queue }).join()).toMatch(expected)
})

it('reports an enforcer that is down, also if the inventory accepts a gap', () => {
  expect(policyProblems(cluster(true), 'flannel', { a1: 'missing', a2: 'idle' }, true)).toEqual([
    expect.stringContaining('does not run on a2'),
  ])
})

const policy = live('networking.k8s.io/v1 NetworkPolicy shop/deny')
const cilium = k3sCharts({ cluster_charts: [{ name: 'cilium' }] })[0]!.objects
const unenforced = policySupport('flannel', false, {})

it.each([
  ['flannel alone', unenforced, {}, true],
  ['a kernel without queues', policySupport('flannel', true, { a1: 'missing' }), {}, true],
  ['k3s without its controller', k3sPolicySupport(true, { 'disable-network-policy': true }), {}, true],
  ['k3s_network_policy: false', k3sPolicySupport(false), {}, true],
  ['k3s', k3sPolicySupport(), {}, false],
  ['the enforcer', policySupport('flannel', true, { a1: 'idle' }), {}, false],
  ['a policy that exists', unenforced, { existing: [policy] }, false],
  ["the user's running enforcer", unenforced, { images: [usersCopy] }, false],
  ['an enforcer in the inventory', unenforced, { requested: cilium }, false],
])('a requested policy with %s', (_title, policy_support, given, isRefused) => {
  const { existing = [], requested = [], images = [] } = Object(given)
  const situation = situationOf([], existing, [policy, ...requested], { policy_support })
  const { refusals } = planOf({ ...situation, objects: [], writes: [], steps: [], daemonImages: images })
  expect(refusals.map(({ code }) => code)).toEqual(isRefused ? ['network-policy'] : [])
})
