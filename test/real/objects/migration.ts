/** Runs on the objects and records that earlier releases have left. */
import { join } from 'node:path'
import { expect } from 'vitest'
import { charts } from './charts.js'
import { manifests, patiently } from './manifests.js'
import { publish } from './repository.js'
import { driver, map } from './samples.js'
import type { Site } from './site.js'
import { loadObjects, ofDistribution } from './stored.js'

/** `older` has existed before the record, and `owned` belongs to it. */
export async function migrateObjects(site: Site): Promise<void> {
  await loadObjects(site, 'objects-format-1.json')
  await site.kubectl('label cm of-flux kustomize.toolkit.fluxcd.io/name=apps')
  expect((await site.get('cm/tsplay-addons -n kube-system')).data.objects).toContain(
    'v1 ConfigMap default/older',
  )
  await site.apply(
    manifests(map('later'), map('older'), { objects: [driver('former')], namespace: 'kube-public' }),
  )
  await site.expectEmptyPlan()
  expect([await site.uids('cm/dropped'), (await site.uids('cm/later csidriver/former')).length]).toEqual([
    [],
    2,
  ])
  await site.apply({})
  await expect.poll(() => site.uids('cm/later csidriver/former'), patiently).toEqual([])
  expect(await site.uids('cm/older cm/owned cm/of-flux')).toHaveLength(3)
  expect(await site.uids('cm/coredns -n kube-system')).toHaveLength(1)
}

/** A chart without a version keeps the installed one when it gets its failure policy. */
export async function migrateChart(site: Site): Promise<void> {
  const vars = charts(
    site.chart('former', [map('former', 'CHART_VERSION')], site.place.isK3s ? { version: undefined } : {}),
  )
  await loadObjects(site, ofDistribution(site, 'chart-format-1'))
  await expect.poll(() => site.uids('cm/former'), patiently).toHaveLength(1)
  await publish(join(site.place.dir, 'repository'), '2.0.0')
  expect((await site.apply(vars)).includes('Helm runs once')).toBe(site.place.isK3s)
  await site.expectEmptyPlan()
  expect((await site.get('cm/former')).data.value).toBe('1.0.0')
  await site.apply({})
  expect(await site.uids('cm/former')).toEqual([])
}
