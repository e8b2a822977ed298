import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect } from 'vitest'
import { charts } from './charts.js'
import { manifests } from './manifests.js'
import { publish } from './repository.js'
import { claim, crd, custom, finalized, map, object, workload } from './samples.js'
import { documents, type Site } from './site.js'

/** Plays an operator during an action: it removes the finalizers of a kind, but only while its Deployment exists. */
export async function withController<T>(
  site: Site,
  kind: string,
  deployment: string,
  action: () => Promise<T>,
): Promise<T> {
  let isDone = false
  const control = async (): Promise<void> => {
    for (; !isDone; await sleep(1000)) {
      const { items = [] } = await site.get(`${kind}s.lab.example`.toLowerCase()).catch(() => ({}))
      for (const { metadata } of items)
        if (metadata.deletionTimestamp && (await site.uids(`deploy/${deployment}`)).length > 0)
          await site.patch(`${kind} ${metadata.name}`, { metadata: { finalizers: null } })
    }
  }
  const [result] = await Promise.all([
    action().finally(() => {
      isDone = true
    }),
    control(),
  ])
  return result
}

async function operatorInUse(site: Site): Promise<void> {
  site.write('storage/crds.yaml', documents(crd('Disk')))
  site.write('storage/manager.yaml', documents(workload('Deployment', 'manager'), map('manager')))
  await site.apply(manifests('storage/', claim('unrelated')))
  const spec = {
    ...{
      capacity: { storage: '1Mi' },
      accessModes: ['ReadWriteOnce'],
      claimRef: { namespace: 'default', name: 'stored' },
    },
    csi: { driver: 'driver.lab.example', volumeHandle: 'a' },
  }
  await site.create(
    finalized('Disk', 'theirs'),
    claim('stored'),
    object('v1', 'PersistentVolume', 'stored', { spec }),
  )
  const operator = 'crd/disks.lab.example deploy/manager cm/manager'
  expect(await site.apply({})).toMatch(
    /storage is no longer requested.* in use: PersistentVolumeClaim default\/stored, Disk default\/theirs.*discard.sources.storage/,
  )
  expect(await site.run(0, ['plan', '-e', 'discard_sources=storage'])).toMatch(
    /Losses.*lose their driver.*default\/stored.*Disk default\/theirs \(its finalizer/,
  )
  expect(await site.fails({ cluster_addons_wait_timeout: 1 }, '-e', 'discard_sources=storage')).toContain(
    'deletion of Disk default/theirs has not finished',
  )
  await site.kubectl('delete pvc/stored pv/stored')
  expect(await site.fails({ cluster_addons_wait_timeout: 1 })).toContain(
    'deletion of Disk default/theirs has not finished',
  )
  expect([(await site.uids(operator)).length, (await site.get('disk/theirs')).metadata.finalizers]).toEqual([
    3,
    ['lab.example/cleanup'],
  ])
  await site.create(finalized('Disk', 'second'))
  await withController(site, 'Disk', 'manager', () => site.apply({}, '-e', 'discard_sources=storage'))
  expect([await site.uids(operator), (await site.uids('pvc/unrelated')).length]).toEqual([[], 1])
}

/** From a manifest to a chart with `crds/`, and then away. */
async function operatorMoves(site: Site): Promise<void> {
  await publish(join(site.place.dir, 'repository'), '1.0.0', 'queues', {
    'crds/all.yaml': documents(crd('Queue')),
  })
  const vars = charts(site.chart('queues', [workload('Deployment', 'queues-new')], { chart: 'queues' }))
  await site.apply(
    manifests(site.write('queues.yaml', documents(crd('Queue'), workload('Deployment', 'queues-old')))),
  )
  await site.create(custom('Queue', 'theirs'))
  await site.apply(vars)
  expect(await site.uids('deploy/queues-old')).toEqual([])
  expect(await site.apply({})).toMatch(/queues is no longer requested.* in use: Queue default\/theirs/)
  expect(await site.uids('deploy/queues-new')).toHaveLength(1)
  expect(await site.discard({})).toContain('Helm leaves its CRDs: queues.lab.example')
  expect([await site.uids('deploy/queues-new'), (await site.uids('queue/theirs')).length]).toEqual([[], 1])
}

export const operatorCases = { operatorInUse, operatorMoves }
