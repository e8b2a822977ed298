import { describe, expect, it } from 'vitest'
import type { KubeObject } from '../../../../roles/lib/kubernetes/manifest.js'
import { entriesOf } from '../../../../roles/lib/objects/plan/ownership.js'
import { planOf } from '../../../../roles/lib/objects/plan/plan.js'
import { lineOf, objectOfLine } from '../../../../roles/lib/objects/state/record.js'
import {
  chart,
  claim,
  deletedIn,
  live,
  map,
  ofHelm,
  plan,
  release,
  removalsOf,
  situationOf,
  spec,
  withRecord,
} from './situations.js'

describe('a namespace takes its objects along', () => {
  const namespace = live('v1 Namespace /shop')

  it('so the plan names their data', () => {
    const { deleted } = plan([namespace], [claim, map, live('v1 PersistentVolumeClaim other/data')], [], {
      discard_data: true,
    })
    expect(deleted).toMatchObject([{ live: namespace, losses: ['PersistentVolumeClaim shop/data'] }])
  })

  it('so it stays for a requested object, even with discard_data', () => {
    expect(plan([namespace, map], [], [map], { discard_data: true }).deleted).toEqual([])
  })

  it('so it stays for a requested object that does not exist yet', () => {
    expect(deletedIn(situationOf([namespace], [], [map], { discard_data: true }))).toEqual([])
  })
})

it.each([
  ['Argo CD', { annotations: { 'argocd.argoproj.io/tracking-id': 'a' } }],
  ['Argo CD', { labels: { 'argocd.argoproj.io/instance': 'a' } }],
  ['Flux', { labels: { 'kustomize.toolkit.fluxcd.io/name': 'a' } }],
  ['Flux', { labels: { 'resourceset.fluxcd.controlplane.io/name': 'a' } }],
  ['Flux', { labels: { 'fluxcd.controlplane.io/name': 'a' } }],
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

describe('the state of a source', () => {
  const source = (state: string, ...objects: KubeObject[]) => ({
    label: '',
    namespace: 'shop',
    state,
    objects,
  })
  const namespace = live('v1 Namespace /shop')

  it.each([
    ['present', [], []],
    ['unmanaged', [], ['it has state: unmanaged']],
    ['absent', [claim], []],
  ])('%s', (state, deleted, reasons) => {
    const removals = removalsOf(situationOf([claim], [], [], { sources: [source(state, claim, map)] }))
    expect(removals.deleted.map((each) => each.live)).toEqual(deleted)
    expect(removals.forgotten.map(({ reason }) => reason)).toEqual(reasons)
    expect(removals.kept).toEqual([])
  })

  it('absent is refused if it takes a requested object along', () => {
    const sources = [source('absent', namespace), source('present', map)]
    expect(removalsOf(situationOf([], [namespace, map], [], { sources })).refusals.join()).toContain(
      'would also delete the requested ConfigMap shop/web',
    )
  })
})

describe('a chart', () => {
  const rendered = live(lineOf(map), {}, ofHelm)
  const moved = { ...chart, spec: { ...spec, targetNamespace: 'other' } }

  it('of the host stays while it is requested', () => {
    const charts = [{ name: 'db', chart_ref: 'db', release_namespace: 'shop' }]
    expect(deletedIn(situationOf([release()], [], [], { charts }))).toEqual([])
  })

  it('keeps an object that it has taken over from a manifest', () => {
    expect(removalsOf(situationOf([chart, map], [release(map)], [chart]))).toMatchObject({
      deleted: [],
      forgotten: [{ reason: 'a requested chart has it' }],
    })
  })

  it('cannot be uninstalled with a requested object', () => {
    expect(removalsOf(situationOf([chart], [release(map), rendered], [map])).refusals.join()).toContain(
      'would also delete the requested ConfigMap shop/web',
    )
  })

  it.each<[string, KubeObject[], KubeObject, string, number, number]>([
    ['stays in its namespace', [chart], chart, 'all', 0, 0],
    ['is uninstalled to move', [chart], moved, 'objects', 1, 0],
    ['cannot move while nothing may be deleted', [chart], moved, 'nothing', 0, 1],
    ['of another tool cannot move', [], moved, 'all', 0, 1],
  ])('%s', (_title, ours, wanted, scope, deletions, refusals) => {
    const removals = removalsOf(situationOf(ours, [chart, release()], [wanted], { scope }))
    expect([removals.deleted.length, removals.refusals.length]).toEqual([deletions, refusals])
    expect(removals.deleted.filter(({ isExplicit }) => isExplicit)).toEqual([])
  })

  const config = live('helm.cattle.io/v1 HelmChartConfig kube-system/db')

  it.each<[string, KubeObject[], KubeObject[], string, string[], number]>([
    ['of k3s keeps our HelmChartConfig', [config], [], 'all', [], 1],
    ['of k3s keeps it in the record while nothing may be deleted', [config], [], 'nothing', [], 0],
    ['of ours goes with its HelmChartConfig', [chart, config], [], 'all', ['HelmChart', config.kind], 0],
    ['that is requested loses its HelmChartConfig', [config], [chart], 'all', [config.kind], 0],
  ])('%s', (_title, ours, wanted, scope, deleted, forgotten) => {
    const situation = situationOf(ours, [chart], wanted, { scope })
    expect([deletedIn(situation), removalsOf(situation).forgotten.length]).toEqual([deleted, forgotten])
  })
})

describe('a file of extra_manifests', () => {
  const addon = live('k3s.cattle.io/v1 Addon kube-system/shop')
  const secret = live('v1 Secret shop/key')
  const read = (name: string, ...objects: KubeObject[]) => ({ name, objects, former: [] })
  const file = 'shop.yaml'

  it.each<[string, KubeObject[], object, string[]]>([
    ['keeps its objects if the run does not read it', [map], { files: [file] }, []],
    [
      'keeps its objects if the run reads another file',
      [map],
      { files: [file, 'other.yaml'], contents: [read('other.yaml')] },
      [],
    ],
    [
      'loses only the object that has left it',
      [map, secret],
      { files: [file], contents: [read(file, map)], scope: 'objects' },
      ['Secret'],
    ],
    ['goes with its objects', [map], { files: ['other.yaml'] }, ['ConfigMap', 'Addon', file]],
    ['stays without the scope all', [map], { scope: 'objects' }, []],
    ['stays without the scope all, also without objects', [], { scope: 'objects' }, []],
    ['stays whole if it has data', [map, claim], {}, []],
    ['stays after consent to another file', [claim], { discard_sources: ['other.yaml'] }, []],
    ['goes with its data after consent', [claim], { discard_sources: [file] }, [claim.kind, 'Addon', file]],
    ['leaves its Addon to a file with the same stem', [], { files: ['shop.yml'] }, [file]],
  ])('%s', (_title, objects, args, expected) => {
    const entries = objects.map((object) => ({ object, file, ours: true }))
    const situation = withRecord(situationOf([], [...objects, addon], [], args), entries, [file])
    expect([...deletedIn(situation), ...removalsOf(situation).files]).toEqual(expected)
  })

  it('stays if it is requested, while another object goes', () => {
    const situation = situationOf([map], [addon], [], { files: [file] }, [file])
    expect(removalsOf(situation)).toMatchObject({ deleted: [{ live: map }], files: [] })
  })
})

it.each([
  ['db.yaml', ['HelmChart']],
  ['db', []],
  ['shop/db', []],
  ['cluster_manifests', []],
])('the manifest db.yaml has a chart with a PVC, and consent to %s deletes %j', (name, expected) => {
  const situation = situationOf([], [chart, release(claim), claim], [], { discard_sources: [name] })
  expect(deletedIn(withRecord(situation, [{ object: chart, origin: 'db.yaml', ours: true }]))).toEqual(
    expected,
  )
})

describe('consent to the name of a chart', () => {
  const twin = live('release other/db', release())

  it.each<[string, KubeObject[], string[]]>([
    ['deletes its data', [map], ['Release']],
    ['deletes no data if another chart has that name', [map, twin], []],
  ])('%s', (_title, others, expected) => {
    const ours = release(claim)
    const { deleted } = removalsOf(situationOf([ours, ...others], [claim], [], { discard_sources: ['db'] }))
    expect(deleted.filter(({ losses }) => losses.length > 0).map((each) => each.live.kind)).toEqual(expected)
  })
})

it('a manifest that has become empty is refused', () => {
  const source = { label: 'web.yaml', namespace: 'shop', state: 'present' }
  const first = situationOf([map], [], [], { sources: [{ ...source, file: 'read', objects: [map] }] })
  const second = situationOf([], [map], [], { sources: [{ ...source, file: 'empty', objects: [] }] })
  const situation = withRecord(second, [...entriesOf(first).requested])
  expect(planOf({ ...situation, objects: [], writes: [], steps: [] }).refusals.join()).toContain(
    'web.yaml is empty, but had objects',
  )
})

it('a recorded object that is gone needs no decision', () => {
  expect(entriesOf(withRecord(situationOf([], []), [{ object: map, uid: 'a', ours: true }])).dropped).toEqual(
    [],
  )
})
