import { expect } from 'vitest'
import { manifests, patiently } from './manifests.js'
import { claim, crd, custom, database, map, workload } from './samples.js'
import type { Site } from './site.js'

export const charts = (...items: object[]) => ({ cluster_charts: items })

async function failedUpgrade(site: Site): Promise<void> {
  const notes = (size: string, value: string) =>
    charts(site.chart('notes', [claim('notes', size), map('notes', value)]))
  await site.apply(notes('1Mi', '1'))
  const before = await site.uids('pvc/notes cm/notes')
  expect(await site.fails(notes('2Mi', '1'))).toMatch(/notes has failed: .*immutable/)
  expect(await site.run(3, ['apply'])).toMatch(/notes has failed: .*immutable/)
  expect(await site.run(0, ['status.yaml'])).toMatch(/notes has failed: .*immutable/)
  await site.apply(notes('1Mi', '2'))
  expect([await site.uids('pvc/notes cm/notes'), (await site.get('cm/notes')).data.value]).toEqual([
    before,
    '2',
  ])
  await site.expectEmptyPlan()
}

async function missingVersion(site: Site): Promise<void> {
  expect(await site.fails(charts(site.chart('lacking', [map('lacking')], { version: '9.9.9' })))).toMatch(
    /lacking cannot be installed: .*9\.9\.9/,
  )
  await site.apply(charts(site.chart('lacking', [map('lacking')])))
  expect(await site.uids('cm/lacking')).toHaveLength(1)
}

async function chartData(site: Site): Promise<void> {
  const all = 'pvc/files sts/db pvc/data-db-0 cm/shop'
  await site.apply(charts(site.chart('shop', [claim('files'), database('db'), map('shop')])))
  await expect.poll(() => site.kubectl('get pvc data-db-0 -o json'), patiently).toContain('ownerReferences')
  const before = await site.uids(all)
  expect(await site.apply({})).toMatch(/shop is no longer requested, and is kept.*default\/data-db-0/)
  expect(await site.apply(charts(site.chart('shop', [map('shop')])))).toContain(
    'PersistentVolumeClaim default/files is no longer requested',
  )
  expect([before.length, await site.uids(all)]).toEqual([4, before])
  await site.discard({})
  await expect.poll(() => site.uids(all), patiently).toEqual([])
}

/** Requests a chart with a StatefulSet, whose PVCs are `data-NAME-0` and so on. */
export function scalable(
  site: Site,
  name: string,
  replicas: number,
  whenScaled = 'Delete',
  ...more: object[]
) {
  const set = workload('StatefulSet', name, {
    replicas,
    podManagementPolicy: 'Parallel',
    persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete', whenScaled },
    volumeClaimTemplates: [claim('data')],
  })
  return charts(site.chart(name, [set, ...more]))
}

export const claimOwners = async (site: Site, name: string): Promise<string[]> =>
  ((await site.get(`pvc/${name}`)).metadata.ownerReferences ?? []).map(({ kind }: { kind: string }) => kind)

async function scaledChart(site: Site): Promise<void> {
  const sized = (replicas: number, whenScaled?: string) => scalable(site, 'queue', replicas, whenScaled)
  const all = 'pvc/data-queue-0 pvc/data-queue-1'
  const owners = (name: string) => claimOwners(site, name)
  await site.apply(sized(2, 'Retain'))
  await expect.poll(() => site.uids(`${all} pod/queue-1`), patiently).toHaveLength(3)
  const before = await site.uids(all)
  expect(await site.apply(sized(1))).toContain('kubectl delete pvc -n default data-queue-1')
  // The garbage collector has seen that the pod is gone.
  await expect.poll(() => site.uids('pod/queue-1'), patiently).toEqual([])
  await expect.poll(() => owners('data-queue-1'), patiently).toEqual(['Namespace'])
  expect([await site.uids(all), await owners('data-queue-0')]).toEqual([before, ['StatefulSet']])
  await site.expectEmptyPlan()
  expect(await site.apply(sized(2))).not.toContain('is kept')
  await expect.poll(() => owners('data-queue-1'), patiently).toEqual(['StatefulSet'])
  expect(await site.uids(all)).toEqual(before)
  await site.discard(sized(1))
  await expect.poll(() => site.uids(all), patiently).toEqual([before[0]])
}

/** The first PVC has the user's own owner, and the upgrade fails after it has scaled down. */
async function failedScaling(site: Site): Promise<void> {
  const sized = (replicas: number, size: string) =>
    scalable(site, 'log', replicas, 'Delete', claim('log', size))
  const all = 'pvc/data-log-0 pvc/data-log-1'
  await site.apply(sized(2, '1Mi'))
  await expect.poll(() => site.uids(`${all} pod/log-1`), patiently).toHaveLength(3)
  const before = await site.uids(all)
  const [uid] = await site.uids('namespace/default')
  await site.patch('pvc data-log-0', [
    {
      op: 'add',
      path: '/metadata/ownerReferences/-',
      value: { apiVersion: 'v1', kind: 'Namespace', name: 'default', uid },
    },
  ])
  expect(await site.fails(sized(1, '2Mi'))).toMatch(/log has failed: .*immutable/)
  await expect.poll(() => claimOwners(site, 'data-log-1'), patiently).toEqual(['Namespace'])
  const [, command] = /kubectl (delete pvc -n \S+ data-log-1)/.exec(await site.apply(sized(1, '1Mi')))!
  expect([await site.uids(all), await claimOwners(site, 'data-log-0')]).toEqual([
    before,
    expect.arrayContaining(['Namespace']),
  ])
  await site.kubectl(command!)
  expect(await site.uids(all)).toEqual([before[0]])
  await site.discard({})
}

async function moves(site: Site): Promise<void> {
  const all = 'cm/moving pvc/moving'
  await site.apply(manifests(map('moving'), claim('moving'), map('leaving')))
  const before = await site.uids(all)
  await site.discard(charts(site.chart('home', [map('moving', '2'), claim('moving')])))
  expect([await site.uids(`${all} cm/leaving`), (await site.get('cm/moving')).data.value]).toEqual([
    before,
    '2',
  ])
  expect(await site.fails(manifests(map('moving')), '-e', 'discard_data=true')).toContain(
    'would also delete the requested ConfigMap default/moving',
  )
  await site.apply({ ...manifests(map('moving', '3')), ...charts(site.chart('home', [claim('moving')])) })
  expect([await site.uids(all), (await site.get('cm/moving')).data.value]).toEqual([before, '3'])
  await site.apply(charts({ name: 'home', state: 'unmanaged' }))
  await site.discard({})
  expect(await site.uids(all)).toEqual([before[1]])
}

async function renamedChart(site: Site): Promise<void> {
  await site.apply(charts(site.chart('before', [map('fixed')])))
  const renamed = charts(site.chart('after', [map('fixed')]))
  expect(await site.apply(renamed, '--check')).toMatch(
    /(delete|uninstall) \w+ \S+\/before.*(apply|install) \w+ \S+\/after.*is uninstalled first/,
  )
  await site.apply(renamed)
  await site.apply(charts(site.chart('after', [map('fixed')], { namespace: 'elsewhere' })))
  expect([await site.uids('cm/fixed'), (await site.uids('cm/fixed -n elsewhere')).length]).toEqual([[], 1])
  await site.apply({})
  expect(await site.uids('cm/fixed -n elsewhere')).toEqual([])
}

async function kindsOfCharts(site: Site): Promise<void> {
  await site.apply({
    ...manifests(custom('Issuer', 'of-manifest'), map('settings', '1', { namespace: 'operator' })),
    ...charts(
      site.chart('user', [custom('Issuer', 'of-chart')]),
      site.chart('operator', [crd('Issuer')], { namespace: 'operator' }),
    ),
  })
  expect(await site.uids('issuer/of-manifest issuer/of-chart')).toHaveLength(2)
  await site.expectEmptyPlan()
}

export const chartCases = {
  failedUpgrade,
  missingVersion,
  chartData,
  scaledChart,
  failedScaling,
  moves,
  renamedChart,
  kindsOfCharts,
}
