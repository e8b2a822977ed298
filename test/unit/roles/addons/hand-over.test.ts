import { expect, it } from 'vitest'
import { kubeChartFiles } from '../../../../roles/kube_addons/functions/charts.js'
import type { KubeObject } from '../../../../roles/lib/kubernetes/manifest.js'
import { isDowngrade, isEarlierVersion } from '../../../../roles/lib/objects/chart/versions.js'
import { withHandOver } from '../../../../roles/lib/objects/handover/initial.js'
import { sourceKey } from '../../../../roles/lib/objects/input/request.js'
import { overwriteLoss } from '../../../../roles/lib/objects/plan/losses.js'
import { planOf } from '../../../../roles/lib/objects/plan/plan.js'
import {
  type AddonRecord,
  lineOf,
  readRecord,
  recordObject,
} from '../../../../roles/lib/objects/state/record.js'
import { chart, live, map, release, situationOf } from '../plan/situations.js'

const source = (state: string, objects: KubeObject[], origin?: string) => ({
  label: origin ?? '',
  namespace: 'shop',
  state,
  objects,
  origin,
})
const releaseWith = (...statuses: string[]) => ({
  ...release(map),
  attempts: statuses.map((status) => ({ status })),
})
const ofArgo = { annotations: { 'argocd.argoproj.io/tracking-id': 'a' } }
const marked = live(lineOf(map), {}, ofArgo)
const secret = live('v1 Secret shop/key')

function decide(sources: object[], existing: KubeObject[], stored: Partial<AddonRecord> = {}) {
  const record = readRecord(JSON.stringify(recordObject({ entries: [], files: [], ...stored })))
  const situation = { ...situationOf([], existing, [], { sources, wait: true }), record }
  const request = withHandOver(situation)
  const plan = planOf({ ...situation, request, objects: [], writes: [], steps: [] })
  return { ...plan, applied: request.objects.map(({ kind }) => kind), keys: request.handOver!.keys }
}

const first = { entries: [{ object: chart, ours: true, isInitial: true as const }] }
const awaited = { ...first, waits: [{ object: chart }] }

it.each<[string, KubeObject[], Partial<AddonRecord>, number, number]>([
  ['is new', [], {}, 1, 0],
  ['has failed to install', [chart, releaseWith('failed')], first, 1, 0],
  ['has not become ready', [chart, releaseWith('deployed')], awaited, 1, 0],
  ['is not ready, but taken over', [chart, releaseWith('deployed'), marked], awaited, 0, 1],
  ['has failed only an upgrade', [chart, releaseWith('deployed', 'failed')], first, 0, 1],
  ['was unmanaged', [chart, releaseWith('deployed')], {}, 0, 1],
  ['someone else has installed', [releaseWith('deployed')], {}, 0, 0],
  [
    'has a HelmChart of another tool',
    [live(lineOf(chart), chart, ofArgo), releaseWith('deployed')],
    {},
    0,
    0,
  ],
])('installs or detaches an initial chart that %s', (_title, existing, record, installs, detaches) => {
  const { applied, detached, deleted } = decide([source('initial', [chart])], existing, record)
  expect([applied.length, detached.length, deleted]).toEqual([installs, detaches, []])
})

it('applies an initial manifest once, until it is present again', () => {
  const both = (state: string, origin = 'a.yaml') => [source(state, [map, secret], origin)]
  expect(decide(both('initial'), [map])).toMatchObject({ applied: ['Secret'], keys: [] })
  const initialized = decide([source('initial', [map], 'a.yaml')], [map]).keys
  expect(decide(both('initial'), [], { initialized })).toMatchObject({ applied: [], changesRecord: false })
  expect(decide(both('initial', 'renamed.yaml'), [], { initialized }).applied).toEqual(['Secret'])
  expect(decide(both('present'), [], { initialized })).toMatchObject({
    applied: ['ConfigMap', 'Secret'],
    keys: [],
  })
})

it('applies initial values of Traefik over its failure policy', () => {
  const config = (spec: object) => live('helm.cattle.io/v1 HelmChartConfig kube-system/traefik', { spec })
  const sources = [source('initial', [config({ valuesContent: 'a: 1' })])]
  expect(decide(sources, [config({ failurePolicy: 'abort' })]).applied).toHaveLength(1)
})

it('refuses an object that is both initial and present', () => {
  expect(decide([source('initial', [map]), source('present', [map])], [map]).refusals.join()).toContain(
    'more than once',
  )
})

it('does not uninstall a removed chart whose first installation has failed', () => {
  expect(decide([], [chart, releaseWith('failed')], first).deleted).toEqual([])
})

it.each([
  ['unmanaged', 'apps/shop', 0],
  ['unmanaged', 'apps', 0],
  ['unmanaged', 'apps/shop/web.yaml', 0],
  ['initial', 'apps/shop', 0],
  ['unmanaged', 'apps/shop/other.yaml', 1],
  ['unmanaged', 'app', 1],
])('matches the %s item %s with the record', (state, origin, deletions) => {
  const entries = [{ object: map, ours: true, origin: 'apps/shop', source: sourceKey({ label: 'web.yaml' }) }]
  expect(decide([source(state, [], origin)], [map], { entries }).deleted).toHaveLength(deletions)
})

it('forgets and detaches a removed chart that Argo CD has taken over', () => {
  const args = [[chart, releaseWith('deployed'), marked], { entries: [{ object: chart, ours: true }] }] as [
    KubeObject[],
    object,
  ]
  expect(decide([], ...args)).toMatchObject({
    deleted: [],
    detached: [chart],
    forgotten: [{ reason: 'Argo CD manages it' }],
  })
  expect(decide([source('unmanaged', [chart])], ...args).detached).toEqual([])
})

it('names the tool whose object a manifest overwrites', () => {
  expect([map, marked].map((object) => overwriteLoss({ object, live: marked }))).toEqual([
    expect.stringContaining('Argo CD'),
    undefined,
  ])
})

it.each([
  ['1.9.0', 'v1.10.0'],
  ['2.0.0-rc.1', '2.0.0+a-b'],
  ['2.0.0-rc.2', '2.0.0-rc.10'],
])('takes %s for a downgrade from %s', (earlier, later) => {
  expect([
    isEarlierVersion(earlier, later),
    isEarlierVersion(later, earlier),
    isEarlierVersion(later, later),
  ]).toEqual([true, false, false])
})

it('takes a range for a downgrade from 1.1.0 only if it ends below it', () => {
  const ranges = [
    '1.0.x',
    '~1.0',
    '<1.1',
    '>=0.9 <1.1.0',
    '',
    '*',
    '1.x',
    '>1.1.0',
    '!=1.1.0',
    '^2',
    '1.0.x || 2.x',
  ]
  expect(ranges.filter((range) => isDowngrade(range, '1.1.0'))).toEqual(ranges.slice(0, 4))
})

it.each([
  [{ password: '' }, 'both username and password'],
  [{ repo: '', chart: 'https://charts.example/a.tgz' }, 'needs a repo'],
  [{ spec: { authSecret: { name: 'a' } } }, 'spec.authSecret'],
])('refuses a login with %j', (more, problem) => {
  const item = { name: 'a', repo: 'https://charts.example', username: 'ann', password: 'word', ...more }
  expect(kubeChartFiles([item], true, '/').problems.join()).toContain(problem)
})
