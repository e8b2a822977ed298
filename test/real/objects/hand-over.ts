import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { charts } from './charts.js'
import { helm, revisionOf, upgradeAsFlux, valueOfMap } from './gitops.js'
import { manifests, patiently } from './manifests.js'
import { publish } from './repository.js'
import { crd, finalized, map } from './samples.js'
import { podLimit } from './saved-plan.js'
import { documents, type Site } from './site.js'

const initial = (site: Site, name: string, value: string, ...more: object[]) => ({
  ...charts(site.chart(name, [map(name, value), ...more], { state: 'initial' })),
  ...manifests({ file: site.write(`${name}.yaml`, documents(map(`${name}-file`, value))), state: 'initial' }),
})

/** The Job of a HelmChart has a ClusterRoleBinding, which no owner deletes. */
async function expectNoHelmChart(site: Site, name: string): Promise<void> {
  const parts = `helmchart/${name} job/helm-install-${name} job/helm-delete-${name} clusterrolebinding/helm-kube-system-${name}`
  if (site.place.isK3s) await expect.poll(() => site.uids(`${parts} -n kube-system`), patiently).toEqual([])
}

async function installedOnce(site: Site): Promise<void> {
  expect(await site.fails(initial(site, 'once', '1', map('in_valid')))).toContain('once has failed')
  await site.apply(initial(site, 'once', '2'))
  expect([await valueOfMap(site, 'once'), await valueOfMap(site, 'once-file')]).toEqual(['2', '1'])
  await expectNoHelmChart(site, 'once')
  site.request({})
  await site.expectEmptyPlan()
  await helm(site, 'uninstall', 'once')
  await site.kubectl('delete cm/once-file')
  site.request(initial(site, 'once', '3'))
  await site.expectEmptyPlan()
}

async function initialUrl(site: Site): Promise<void> {
  const vars = manifests({ url: `${site.place.repo}/bootstrap.yaml`, state: 'initial' })
  expect(await site.fails(vars)).toContain('404')
  const file = site.write('repository/bootstrap.yaml', documents(map('bootstrap')))
  await site.apply(vars)
  rmSync(file)
  await site.apply(vars)
  await site.expectEmptyPlan()
  expect(await site.uids('cm/bootstrap')).toHaveLength(1)
}

async function takenOver(site: Site): Promise<void> {
  const chart = (name: string, value: string, state = 'present') =>
    site.chart(name, [map(name, value)], { state })
  await site.apply(charts(chart('taken', '1'), chart('switched', '1')))
  await publish(join(site.place.dir, 'repository'), '1.1.0')
  await upgradeAsFlux(site, 'taken', 'flux', '1.1.0')
  if (site.place.isK3s) {
    site.request({ ...charts(chart('taken', '1'), chart('switched', '1')), ...podLimit(site, 97) })
    expect(await site.run(0, ['plan'])).toMatch(
      /Losses.*runs Helm for taken, and overwrites the work of Flux/,
    )
  }
  site.request(charts(chart('taken', '2'), chart('switched', '1')))
  expect(await site.run(0, ['plan'])).toMatch(
    /Losses.*1\.1\.0 → 1\.0\.0; a downgrade; overwrites the work of Flux/,
  )
  site.request(charts(chart('switched', '2', 'initial')))
  expect(await site.run(0, ['apply', '--yes'])).toMatch(
    /forget chart default\/taken \(it stays: Flux manages it/,
  )
  for (const name of ['taken', 'switched']) await expectNoHelmChart(site, name)
  await site.expectEmptyPlan()
  expect([await revisionOf(site, 'taken'), await revisionOf(site, 'switched')]).toEqual([2, 1])
}

async function unmanagedByRecord(site: Site): Promise<void> {
  const file = site.write('moved/root.yaml', documents(finalized('Root', 'of-file')))
  site.write('repository/download.yaml', documents(map('downloaded')))
  const url = `${site.place.repo}/download.yaml`
  await site.create(crd('Root'))
  await site.apply({
    ...manifests('moved', url),
    ...charts(site.chart('argocd', [finalized('Root', 'of-chart')], { namespace: 'argocd' })),
  })
  site.request({})
  const losses = (await site.run(0, ['plan'])).split('Losses')[1]
  expect(losses).toContain('Root default/of-file (its finalizer may delete')
  expect(losses).toContain('deletes Root argocd/of-chart, whose finalizer')
  for (const path of [file, join(site.place.dir, 'repository/download.yaml')]) rmSync(path)
  const state = 'unmanaged'
  const vars = (directory: string, name: string) => ({
    ...manifests({ file: directory, state }, { url, state }),
    ...charts({ name, state }),
  })
  expect(await site.fails(vars('gitops/moved', 'argo-cd'))).toMatch(
    /argocd would be deleted.*moved would be deleted/,
  )
  await site.apply(vars('moved', 'argocd'))
  await site.expectEmptyPlan()
  expect([...(await site.uids('root -A')), ...(await site.uids('cm/downloaded'))]).toHaveLength(3)
}

/**
 * Neither a restart nor an upgrade of the cluster touches what Flux has taken over, and a new cluster gets it again.
 * @param newer the variables of the next version
 */
export async function bootstrapAgain(site: Site, newer: object): Promise<void> {
  const vars = initial(site, 'network', 'first')
  const state = async () => [await revisionOf(site, 'network'), await valueOfMap(site, 'network')]
  const version = async () => (await site.get('node/server-1')).status.nodeInfo.kubeletVersion
  await site.apply(vars)
  await upgradeAsFlux(site, 'network', 'flux')
  await site.expectEmptyPlan()
  const before = { times: await site.startTimes(), version: await version() }
  await site.apply({ ...vars, ...podLimit(site, 98) })
  await expect.poll(site.startTimes, patiently).not.toEqual(before.times)
  await site.apply({ ...vars, ...podLimit(site, 98), ...newer })
  expect(await version()).not.toBe(before.version)
  await expectNoHelmChart(site, 'network')
  expect(await state()).toEqual([2, 'flux'])
  await site.run(0, ['reset.yaml', '-e', 'confirm=tsplay-lab'])
  await site.apply(vars)
  expect([await state(), await valueOfMap(site, 'network-file')]).toEqual([[1, 'first'], 'first'])
  await site.expectEmptyPlan()
}

export const handOverCases = { installedOnce, initialUrl, takenOver, unmanagedByRecord }
