import { expect, it } from 'vitest'
import { k3sCharts, kubeChartFiles } from '../../../../roles/kube_addons/functions/charts.js'
import { k3sManifests } from '../../../../roles/kube_addons/functions/manifests.js'
import { kubeManifestFile } from '../../../../roles/kube_addons/library/kube_manifest_file.js'
import { requestArgs, requestOf } from '../../../../roles/lib/objects/input/request.js'
import { planCharts } from '../../../../roles/lib/objects/plan/charts.js'
import { planOf } from '../../../../roles/lib/objects/plan/plan.js'
import { plannedObjects } from '../../../../roles/lib/objects/plan/text.js'
import { decryptRequest } from '../../../../roles/lib/objects/secrets/decrypt.js'
import { exposureProblems } from '../../../../roles/lib/objects/secrets/recognized.js'
import { writeOf } from '../../../../roles/lib/objects/state/dry-run.js'
import { createDecryption } from '../../../../runner/secrets/decryption.js'
import { Secret } from '../../../../runner/secrets/secret.js'
import { Keyring } from '../../../../runner/secrets/vault/keyring.js'
import { vaulted, vaultPassword, vaultValue } from '../../../real/objects/vault.js'
import { temporaryFolder } from '../../../support/playbook.js'
import { situationOf } from '../plan/situations.js'

function decrypt(sources: unknown, password = vaultPassword, k3s_release: string | null = null) {
  const keyring = new Keyring([{ id: undefined, password: new Secret(password) }])
  const masked: string[] = []
  keyring.onReveal(({ values }) => masked.push(...values))
  const args = requestArgs.parse({ record: '', controller: true, sources, k3s_release })
  return { request: requestOf(decryptRequest(args, createDecryption(keyring))), masked }
}

const chartsWith = (text: string, more = {}) =>
  kubeChartFiles(
    [{ name: 'db', values_files: ['v.yaml'], ...more }],
    true,
    temporaryFolder({ 'v.yaml': text }),
  ).charts
const chartSources = (text: string, more = {}) => k3sCharts({ cluster_charts: chartsWith(text, more) })
const manifestSources = (text: string) =>
  k3sManifests({ k3s_addons_sources: [{ file: 'a.yaml' }], k3s_addons_texts: [text] })
const secret = (value: string) =>
  `apiVersion: v1\nkind: Secret\nmetadata: { name: mail, namespace: shop }\ndata: { a: ${value} }`

it.each([
  ['a whole file', vaulted('word: "0123"')],
  ['a tagged value', `word: !vault |\n${vaulted('0123').replace(/^(?=.)/gm, '  ')}`],
  ['a value in JSON', JSON.stringify({ word: { __ansible_vault: vaulted('0123') } })],
])('gives k3s the values of %s in a Secret', (_title, text) => {
  const own = { name: 'own', keys: ['a'] }
  const { objects, chartSecrets } = decrypt(
    chartSources(text, { values: { a: 1 }, spec: { valuesSecrets: [own] } }),
  ).request
  expect(objects[0]!.spec).toMatchObject({
    valuesSecrets: [{ name: 'tsplay-values-db', keys: ['values.yaml'] }, own],
  })
  expect(objects[0]!.spec).not.toHaveProperty('valuesContent')
  expect(chartSecrets).toMatchObject([
    { metadata: { name: 'tsplay-values-db' }, data: { 'values.yaml': btoa('word: "0123"\na: 1') } },
  ])
})

it('plans a new secret as an upgrade of the chart, and hides even a short one', () => {
  const [before, after] = [1, 2].map(
    (pin) => decrypt(chartSources(vaulted(`pin: 1${pin}`), { values: { a: pin } })).request,
  )
  const situation = { ...situationOf([...before!.objects], [...before!.chartSecrets]), request: after! }
  const { objects, chartSecrets } = after!
  const writes = [writeOf(chartSecrets[0]!, before!.chartSecrets[0])]
  const plan = planOf({ ...situation, objects, writes, steps: planCharts(situation, objects, writes, []) })
  const lines = plannedObjects(plan, situation)
  expect(lines).toMatchObject([{ action: 'change', chart: 'default/db' }])
  expect(lines[0]!.keys).toContainEqual({ name: 'values.pin' })
})

it('masks the data of an encrypted Secret, and not its kind and name', () => {
  const { masked } = decrypt(manifestSources(vaulted(secret(btoa('hunter22')))))
  expect(masked).toEqual([btoa('hunter22'), 'hunter22'])
})

it('names the line of a value that no password decrypts', () => {
  expect(() => decrypt(manifestSources(secret(vaultValue('a'))), 'wrong')).toThrow(
    /a\.yaml:4:.*--vault-password-file/,
  )
})

it.each([
  ['"ENC[AES256_GCM,data:a]"', /a\.yaml:4:.*no sops metadata/],
  ['!secret a', /a\.yaml:4:.*unknown tag/],
])('refuses %s in a manifest', (value, error) => {
  expect(() => decrypt(manifestSources(secret(value)))).toThrow(error)
})

it('leaves a SopsSecret, and text that only mentions !vault, as they are', () => {
  const sealed = `${secret('"ENC[AES256_GCM,data:a]"').replace('Secret', 'SopsSecret')}\nsops: {}`
  for (const text of [sealed, secret('"!vault a"')]) expect(manifestSources(text)[0]!.objects).toHaveLength(1)
})

it('refuses ciphertext that k3s or Helm would read itself', async () => {
  const dir = temporaryFolder({
    'db/Chart.yaml': '{ name: db, version: 1.0.0 }',
    'db/values.yaml': `a: ${vaultValue('a')}`,
  })
  expect(kubeChartFiles([{ name: 'db', chart: './db' }], true, dir).problems.join()).toContain(
    'cannot decrypt its values.yaml',
  )
  const emptyServer = { query: async () => ({ stdout: Buffer.alloc(0) }) }
  const args = { path: '/a.yaml', content: secret(vaultValue('a')) }
  await expect(kubeManifestFile.probe(emptyServer as never, args as never)).rejects.toThrow(
    'Move it to cluster_manifests',
  )
})

it.each([
  ['v1.29.15+k3s1', 1],
  ['v1.32.3+k3s1', 1],
  ['v1.31.8+k3s1', 0],
  ['v1.33.0+k3s1', 0],
])('refuses encrypted values only if k3s %s cannot read a Secret', (release, count) => {
  const charts = k3sCharts({ cluster_charts: [...chartsWith(vaulted('a: 1')), ...chartsWith('a: 1')] })
  const { request } = decrypt(charts, vaultPassword, release)
  expect(exposureProblems(request, situationOf([], []).cluster)).toHaveLength(count)
})
