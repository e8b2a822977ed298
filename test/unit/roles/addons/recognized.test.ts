import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { k3sCharts, k3sTraefikValues } from '../../../../roles/kube_addons/functions/charts.js'
import type { KubeObject } from '../../../../roles/lib/kubernetes/manifest.js'
import { requestArgs, requestOf } from '../../../../roles/lib/objects/input/request.js'
import { chartSpec } from '../../../../roles/lib/objects/kinds.js'
import { planCharts } from '../../../../roles/lib/objects/plan/charts.js'
import { entriesOf } from '../../../../roles/lib/objects/plan/ownership.js'
import { planOf } from '../../../../roles/lib/objects/plan/plan.js'
import { objectsWithPolicy } from '../../../../roles/lib/objects/plan/policy.js'
import { plannedObjects } from '../../../../roles/lib/objects/plan/text.js'
import { decryptRequest } from '../../../../roles/lib/objects/secrets/decrypt.js'
import { type Write, writeOf } from '../../../../roles/lib/objects/state/dry-run.js'
import { situationOf } from '../plan/situations.js'

const [old, current] = ['v1.31.7+k3s1', 'v1.34.1+k3s1']

/** `PLANTED-variable` is the value of an encrypted variable. */
function requestFor(sources: unknown, more: object = {}) {
  const decryption = { open: () => '', mask: () => undefined, variables: () => ['PLANTED-variable'] }
  const args = { record: '', controller: true, packaged: ['traefik'], k3s_release: current, sources, ...more }
  return requestOf(decryptRequest(requestArgs.parse(args), decryption))
}

const chart = (values: object, more = {}) => k3sCharts({ cluster_charts: [{ name: 'db', values, ...more }] })
const traefik = (values: object) => k3sTraefikValues({ k3s_traefik_values: values })
const manifest = (kind: string, spec: object) => [
  {
    ...{ label: 'a.yaml', origin: 'a.yaml', namespace: 'shop', state: 'present' },
    objects: [{ apiVersion: 'helm.cattle.io/v1', kind, metadata: { name: 'db' }, spec }],
  },
]

const places = {
  cluster_charts: chart,
  k3s_traefik_values: traefik,
  'a HelmChart': (values: object) => manifest('HelmChart', { valuesContent: JSON.stringify(values) }),
  'a HelmChartConfig': (values: object) => manifest('HelmChartConfig', { values }),
}

const secrets = [
  { auth: { rootPassword: 'PLANTED' } },
  { env: [{ name: 'CF_DNS_API_TOKEN', value: 'PLANTED' }] },
  { url: 'postgres://me:PLANTED@db' },
  { args: ['--oidc-client-secret=PLANTED'] },
  { word: 'db:PLANTED-variable' },
]

function planFor(
  request: ReturnType<typeof requestFor>,
  live: readonly KubeObject[],
  more: Partial<Write> = {},
) {
  const situation = { ...situationOf([], [...live]), request }
  const objects = objectsWithPolicy(situation, entriesOf(situation))
  const writes = [...objects, ...request.chartSecrets].map((object) => ({
    ...writeOf(object, situation.cluster.get(object)),
    predicted: object,
    ...(object.kind !== 'Secret' && more),
  }))
  const plan = planOf({ ...situation, objects, writes, steps: planCharts(situation, objects, writes, []) })
  return { objects, refusals: plan.refusals.join(), lines: plannedObjects(plan, situation) }
}

for (const [place, sourcesOf] of Object.entries(places)) {
  it.each(secrets)(`moves %j of ${place} into a Secret`, (values) => {
    const { objects, chartSecrets } = requestFor(sourcesOf(values))
    expect(JSON.stringify(objects)).not.toContain('PLANTED')
    const { metadata, data } = chartSecrets[0]!
    expect(chartSpec(objects[0]).valuesSecrets).toEqual([{ name: metadata.name, keys: ['values.yaml'] }])
    expect(metadata.namespace).toBe(objects[0]!.metadata.namespace)
    expect(parse(atob(Object(data)['values.yaml']))).toEqual(values)
  })

  it(`refuses only a new or changed secret of ${place} where k3s reads no Secret`, () => {
    const requested = (values: object) => requestFor(sourcesOf(values), { k3s_release: old })
    const live = requested({ password: 'PLANTED' }).objects
    expect(planFor(requested({ password: 'PLANTED' }), []).refusals).toContain('would be plain text')
    expect(planFor(requested({ password: 'PLANTED-2' }), live).refusals).toContain('would be plain text')
    expect(planFor(requested({ password: 'PLANTED', replicas: 2 }), live).refusals).toBe('')
  })
}

it('leaves values without a secret where they are', () => {
  const sources = [...chart({ existingSecret: 'db', replicas: 2 }), ...traefik({ a: 1 })]
  const { objects, chartSecrets } = requestFor(sources)
  expect([objects, chartSecrets]).toEqual([sources.flatMap((source) => source.objects), []])
})

it('gives a HelmChartConfig a text of values, without which older controllers ignore its Secret', () => {
  expect(chartSpec(requestFor(traefik(secrets[0]!)).objects[0])).toMatchObject({
    valuesContent: '{}',
    valuesSecrets: [{ name: 'tsplay-config-traefik' }],
  })
})

it.each([{ set: { 'auth.rootPassword': 'PLANTED' } }, { repo: 'https://me:PLANTED@charts.example' }])(
  'refuses a new secret in %j',
  (spec) => {
    const request = requestFor(chart({}, { spec }))
    expect(planFor(request, []).refusals).toContain('would be plain text')
    expect(planFor(request, request.objects).refusals).toBe('')
  },
)

it('plans the upgrade of k3s whose API server still rejects the Secret', () => {
  const sources = chart(secrets[0]!)
  const rejected = { rejection: 'strict decoding error: unknown field "spec.valuesSecrets"' }
  const refusals = (more: object) =>
    planFor(requestFor(sources, more), sources[0]!.objects, rejected).refusals
  expect([refusals({ changes_nodes: true }), refusals({})]).toEqual([
    '',
    expect.stringContaining('Upgrade k3s'),
  ])
})

it('keeps the version of a floating chart when its values move', () => {
  const sources = chart(secrets[0]!, { repo: 'https://charts.example' })
  const plain: KubeObject = sources[0]!.objects[0]!
  const live = {
    ...plain,
    metadata: { ...plain.metadata, annotations: { 'tsplay.dev/requested-version': '' } },
    spec: { ...chartSpec(plain), version: '1.0.0', failurePolicy: 'abort' },
  }
  const { objects, lines } = planFor(requestFor(sources), [live])
  expect(chartSpec(objects[0]).version).toBe('1.0.0')
  expect(lines).toMatchObject([{ note: expect.stringContaining('move into a Secret'), keys: [] }])
})

it('plans a new secret of Traefik as one change of its values', () => {
  const { objects, chartSecrets } = requestFor(traefik({ word: 'PLANTED-variable' }))
  const live = [
    { ...objects[0]!, spec: { ...chartSpec(objects[0]), failurePolicy: 'abort' } },
    ...chartSecrets,
  ]
  const { lines } = planFor(requestFor(traefik({ word: 'PLANTED-variable-2' })), live)
  expect(lines).toMatchObject([
    { name: 'HelmChartConfig kube-system/traefik', keys: [{ name: 'values.word' }] },
  ])
  expect(JSON.stringify(lines)).not.toContain('PLANTED')
})
