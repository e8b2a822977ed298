import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect } from 'vitest'
import { copyFromRelease } from '../../support/releases.js'
import { manifests, patiently } from './manifests.js'
import { driver, map } from './samples.js'
import type { Site } from './site.js'

/** Returns a directory with paths of an earlier version. The default is 0.5.0, which writes format 1 of the record. */
export function formerProject(site: Site, paths: readonly string[], commit = '2eb7145b'): string {
  const dir = join(site.place.dir, commit)
  mkdirSync(dir, { recursive: true })
  return copyFromRelease(commit, dir, paths)
}

/** @param applyFormer applies the variables with the roles of 0.5.0 */
export async function migrateObjects(
  site: Site,
  applyFormer: (vars: object) => Promise<unknown>,
): Promise<void> {
  await site.create(map('older'))
  // Creation times have whole seconds.
  await sleep(1000)
  const [uid] = await site.uids('cm/older')
  const owned = map('owned', '1', {
    ownerReferences: [{ apiVersion: 'v1', kind: 'ConfigMap', name: 'older', uid }],
  })
  const system = map('coredns', '1', { namespace: 'kube-system' })
  await applyFormer(
    manifests(map('older'), owned, system, map('of-flux'), map('dropped'), map('later'), driver('former')),
  )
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
