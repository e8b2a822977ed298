import { expect, it } from 'vitest'
import { parse, stringify } from 'yaml'
import { k3sHelmController } from '../../../../roles/kube_addons/functions/charts.js'
import {
  kubeChartConfigs,
  kubeFirstConfigs,
  kubeTraefikValuesText,
} from '../../../../roles/kube_addons/functions/configs.js'
import { firstConfigsText } from '../../../../roles/lib/objects/first-configs.js'
import { parseManifest } from '../../../../roles/lib/objects/input/manifest.js'
import { notesAfter, notesBefore, upgradeProblems } from '../../../../roles/lib/objects/traefik-notes.js'

const values = {
  ports: {
    web: { redirections: { entryPoint: {} } },
    admin: { middlewares: ['a'], http: { middlewares: ['a'] } },
  },
  service: { type: 'LoadBalancer', loadBalancerSourceRanges: ['10.0.0.0/8'] },
  logs: { access: { enabled: true } },
}
const traefik = (version?: string) => ({ version, values, hasValues: true })
const places = (texts: readonly string[]) => texts.map((text) => text.split(' ').at(-1))
const [redirect, ranges] = ['ports.web.http.redirections', 'service.spec.loadBalancerSourceRanges']

it.each([
  ['37.1.1', true, [redirect, ranges], 4],
  [undefined, false, [redirect, ranges], 3],
  ['37.1.1', false, [], 0],
  ['39.0.5', false, [redirect], 1],
])('lists the moved keys with chart %s (upgrade: %s)', (version, upgrades, expected, count) => {
  const { risks, warnings } = notesBefore(traefik(version), upgrades)
  expect([places(risks), warnings.length]).toEqual([expected, count])
})

it.each([
  [
    { providers: { file: { content: 'http: {}' } } },
    /routes of the file provider are lost: .*not earlier/,
    1,
  ],
  [{ providers: { file: { content: { http: {} } } } }, /^$/, 0],
  [{ service: { ipFamilyPolicy: 'a', ipFamilies: ['IPv6'] } }, /spec\.ipFamilyPolicy.*spec\.ipFamilies/, 0],
  [{ providers: { kubernetesGateway: { labelselector: 'a' } } }, /also set \S+labelSelector/, 1],
  [{ logs: { access: { filters: { statuscodes: '500' } } } }, /also set accessLog\.filters\.statusCodes/, 0],
  [{ accessLog: { fields: { general: { names: { ClientAddr: 'drop' } } } } }, /accessLog\.fields\.names/, 1],
  [
    { ports: { web: { redirectTo: { port: 'a' }, http: { redirections: { a: 1 } } } } },
    /Helm may fail.*replace it by/,
    1,
  ],
])('advises on %j before an upgrade', (given, advice, losses) => {
  const { warnings, risks } = notesBefore({ version: '27.0.2', values: given, hasValues: false }, true)
  expect([warnings.join(), risks.length]).toEqual([expect.stringMatching(advice), losses])
})

it('says nothing before the upgrade of a Traefik without values', () => {
  expect(notesBefore({ version: '37.1.1', values: {}, hasValues: false }, true).warnings).toEqual([])
})

it('names both versions, and warns of a new major version and of an unfinished upgrade', () => {
  expect(notesAfter(traefik('37.2.0'), '37.1.1+up37', '37.2.0')).toEqual({
    lines: ["Traefik's chart 37.1.1 → 37.2.0"],
    warnings: [],
  })
  expect(notesAfter(traefik('39.0.5'), '37.1.1', '39.0.5').warnings.join()).toMatch(
    /37.1.1 → 39.0.5 is a new major.*no longer redirects/,
  )
  expect(notesAfter(traefik('37.1.1'), '37.1.1', '39.0.5').warnings.join()).toContain('is not installed yet')
})

it.each([
  ['v1.34.1+k3s1', null, [{ failurePolicy: 'abort' }, { failurePolicy: 'abort' }]],
  ['v1.37.1+k3s1', null, []],
  ['v1.35.8+k3s1', 'a: 1', [{ failurePolicy: 'retry', valuesContent: 'a: 1' }]],
])('gives a new cluster of %s with the values %s its configs', (release, given, specs) => {
  const configs = kubeFirstConfigs(
    ['traefik-crd', 'traefik'],
    release,
    kubeChartConfigs(given, null, '.'),
    [],
  )
  expect(parseManifest('', firstConfigsText(configs, [], release)).map(({ spec }) => spec)).toEqual(specs)
})

it.each([values, stringify(values)])(
  'refuses an upgrade until the moved keys are in both places: %#',
  (given) => {
    expect(places(upgradeProblems(traefik('37.1.1')).map(({ cause }) => cause))).toEqual([redirect, ranges])
    const applied = parse(kubeTraefikValuesText(kubeChartConfigs(given, null, '.'))!)
    expect(applied).toMatchObject({
      ...values,
      service: { ...values.service, spec: { loadBalancerSourceRanges: ['10.0.0.0/8'] } },
      accessLog: { enabled: true },
    })
    expect(notesBefore({ ...traefik('41.0.0'), values: applied }, false).warnings).toEqual([])
    expect(upgradeProblems({ ...traefik('37.1.1'), values: applied })).toEqual([])
  },
)

it.each([
  ['PreferDualStack', 0],
  ['SingleStack', 1],
])("warns of the ipFamilyPolicy %s only if it is not k3s's own", (ipFamilyPolicy, count) => {
  const found = { version: '37.1.1', values: { service: { ipFamilyPolicy } }, hasValues: false }
  expect(notesBefore(found, true).warnings).toHaveLength(count)
})

it('a new cluster needs no release for its first HelmChartConfigs', () => {
  expect(firstConfigsText(kubeFirstConfigs(['traefik'], null, [], []), [], null)).toContain(
    '"failurePolicy":"abort"',
  )
})

it.each([
  ['v1.34.1+k3s1', ['Secret', 'HelmChartConfig']],
  ['v1.31.7+k3s1', ['HelmChartConfig']],
])('the first HelmChartConfig of %s has no secret', (release, kinds) => {
  const configs = kubeFirstConfigs(['traefik'], release, kubeChartConfigs({ word: 'PLANTED' }, null, '.'), [])
  const text = firstConfigsText(configs, ['PLANTED'], release)
  expect(parseManifest('', text).map(({ kind }) => kind)).toEqual(kinds)
  expect(text).not.toContain('PLANTED')
})

it.each([
  ['v1.36.4+k3s1', [], ['traefik-crd', 'traefik']],
  ['v1.37.0+k3s1', [], ['gateway-api-crd', 'traefik-crd', 'traefik']],
  ['v1.37.4+k3s1', ['traefik'], ['gateway-api-crd']],
  ['v1.37.4+k3s1', ['gateway-api-crd'], ['traefik-crd', 'traefik']],
])('awaits the packaged charts of %s without %j', (release, disabled, charts) => {
  expect(k3sHelmController(true, disabled, {}, release).charts).toEqual(charts)
})
