/** Runs on the objects and records that earlier releases have left. */
import { expect, test } from 'vitest'
import { charts, claimOwners, scalable } from '../../../../real/objects/charts.js'
import { migrateCiphertext, useKeys } from '../../../../real/objects/encrypted.js'
import { manifests, patiently } from '../../../../real/objects/manifests.js'
import { migrateChart, migrateObjects } from '../../../../real/objects/migration.js'
import { claim, expiringJob, map, object, webhook, workload } from '../../../../real/objects/samples.js'
import { migrateJobs } from '../../../../real/objects/second-plan.js'
import { documents } from '../../../../real/objects/site.js'
import { loadObjects } from '../../../../real/objects/stored.js'
import { vaultValue } from '../../../../real/objects/vault.js'
import { site, useSite } from './site.js'

useSite()

test('a record of format 1 is migrated', () => migrateObjects(site))

test('a release in a record of format 1 is migrated', () => migrateChart(site))

test('a record of 0.6.0 is migrated without a run of a Job or of Helm', () => migrateJobs(site))

test('the ciphertext of 0.7.0 is replaced, and the plan says so', () => migrateCiphertext(site))

test('a finished Job of the record does not run again, and a dropped manifest is deleted', async () => {
  await loadObjects(site, 'objects-origins.json')
  site.request(manifests(site.write('sourced.yaml', documents(map('sourced'), expiringJob('sourced')))))
  await site.expectEmptyPlan()
  await site.apply({})
  expect(await site.uids('cm/sourced')).toEqual([])
})

test('an injected CA stays until the manifest has another one', async () => {
  await loadObjects(site, 'ca-bundles.json')
  await site.apply(manifests(webhook('bundled', 'placeholder', '3')))
  expect(await site.caOf('bundled')).toBe('injected')
  await site.apply(manifests(webhook('bundled', 'own', '3')))
  expect(await site.caOf('bundled')).toBe('own')
})

test('the claim of an interrupted upgrade loses its protection when the upgrade ends', async () => {
  await loadObjects(site, 'protected.json')
  const marks = async () => Object.keys((await site.get('pvc/guarded')).metadata.annotations)
  const protection = ['helm.sh/resource-policy', 'tsplay.dev/protected']
  expect(await marks()).toEqual(expect.arrayContaining(protection))
  await site.apply(charts(site.chart('guarded', [claim('guarded'), map('guarded', '2')])))
  expect((await marks()).filter((name) => protection.includes(name))).toEqual([])
})

test('a claim that a scaled chart has left is released when its replica is back', async () => {
  await site.apply(scalable(site, 'log', 1))
  await loadObjects(site, 'held-claim.json')
  await site.apply(scalable(site, 'log', 2))
  await expect.poll(() => claimOwners(site, 'data-log-1'), patiently).toEqual(['StatefulSet'])
  expect((await site.get('pvc/data-log-1')).metadata.annotations).toBeUndefined()
})

test('a failed wait of the record is repeated, and its encrypted Secret is unchanged', async () => {
  await loadObjects(site, 'objects-waits.json')
  useKeys(site)
  const sealed = documents(object('v1', 'Secret', 'sealed', { stringData: { password: 'WORD' } }))
  site.request({
    ...manifests(
      { objects: [workload('Deployment', 'pending', { replicas: 1 })], ignore_fields: ['spec.replicas'] },
      site.write('sealed.yaml', sealed.replace('"WORD"', vaultValue('example'))),
    ),
    cluster_addons_wait: true,
  })
  await site.kubectl('scale deploy/pending --replicas=0')
  const output = await site.run(0, ['apply', '--yes'])
  expect(output).toContain('await Deployment default/pending')
  expect(output).not.toContain('sealed')
  await site.expectEmptyPlan()
})

test('what the record calls initialized is not installed again, and a failed chart is', async () => {
  await loadObjects(site, 'objects-initialized.json')
  await site.kubectl('delete cm/seeded')
  await site.apply({
    ...manifests({ file: site.write('seeded.yaml', documents(map('seeded'))), state: 'initial' }),
    ...charts(site.chart('unseeded', [map('unseeded', '2')], { state: 'initial' })),
  })
  expect([await site.uids('cm/seeded'), (await site.get('cm/unseeded')).data.value]).toEqual([[], '2'])
})
