import { renameSync, utimesSync } from 'node:fs'
import { join } from 'node:path'
import { expect } from 'vitest'
import { charts } from './charts.js'
import { manifests } from './manifests.js'
import { echoFiles, publish } from './repository.js'
import { crd, hook, map, workload } from './samples.js'
import { documents, type Site } from './site.js'

const repositoryOf = (site: Site): string => join(site.place.dir, 'repository')

async function repositoryDown(site: Site): Promise<void> {
  const pinned = (value: string) => charts(site.chart('pinned', [map('pinned', value)]))
  await site.apply({ ...pinned('1'), ...manifests(map('unpruned')) })
  const index = join(repositoryOf(site), 'index.yaml')
  renameSync(index, `${index}.away`)
  try {
    expect(await site.expectEmptyPlan()).not.toContain('pinned')
    expect(await site.fails(pinned('2'))).toMatch(/pinned has failed: .*404.*repository is back/)
    expect(await site.uids('cm/unpruned')).toHaveLength(1)
  } finally {
    renameSync(`${index}.away`, index)
  }
}

async function resolvedVersion(site: Site): Promise<void> {
  await publish(repositoryOf(site), '1.0.0', 'floating')
  site.request(
    charts(
      site.chart('floating', [map('floating', 'CHART_VERSION')], { chart: 'floating', version: undefined }),
    ),
  )
  expect(await site.run(0, ['plan', '--out', 'floating.json'])).toContain(
    `install chart default/floating (1.0.0 from ${site.place.repo})`,
  )
  await publish(repositoryOf(site), '2.0.0', 'floating')
  expect(await site.run(3, ['apply', '--plan', 'floating.json'])).toContain('2.0.0')
  expect(await site.uids('cm/floating')).toEqual([])
  await site.run(0, site.place.command)
  expect((await site.get('cm/floating')).data.value).toBe('2.0.0')
  await site.expectEmptyPlan()
}

async function chartCrds(site: Site): Promise<void> {
  const vars = async (version: string, names: string[], update_crds = false) => {
    const { spec, ...head } = Object(crd('Gauge'))
    const versions = names.map((name, at) => ({ ...spec.versions[0], name, storage: at === 0 }))
    await publish(repositoryOf(site), version, 'gauges', {
      'charts/inner/Chart.yaml': '{ apiVersion: v2, name: inner, version: 1.0.0 }',
      'charts/inner/crds/all.yaml': documents({ ...head, spec: { ...spec, versions } }),
    })
    return charts(site.chart('gauges', [hook('gauges')], { chart: 'gauges', version, update_crds }))
  }
  const state = async () => [
    (await site.get('crd/gauges.lab.example')).spec.versions.length,
    await site.helmRuns('gauges'),
  ]
  await site.apply(await vars('1.0.0', ['v1']))
  expect(await site.apply(await vars('2.0.0', ['v1', 'v2']))).toMatch(
    /gauges\.lab\.example.*update_crds: true/,
  )
  expect(await state()).toEqual([1, 2])
  await site.apply(await vars('2.0.0', ['v1', 'v2'], true))
  await site.expectEmptyPlan()
  expect(await site.fails(await vars('3.0.0', ['v2'], true))).toContain('drops v1 of the CRD')
  expect(await state()).toEqual([2, 2])
}

async function ownFiles(site: Site): Promise<void> {
  const files = { ...echoFiles('own', '1.0.0'), '.helmignore': '*.bak\n', 'templates/old.bak': '{{ broken' }
  for (const [path, text] of Object.entries(files)) site.write(`charts/own/${path}`, text)
  site.write('values/base.yaml', JSON.stringify({ error: 'overridden', objects: [] }))
  site.write('values/site.yaml', JSON.stringify({ objects: [hook('own'), workload('Deployment', 'own')] }))
  site.request(
    charts({
      name: 'own',
      chart: './charts/own',
      values_files: ['values/base.yaml', 'values/site.yaml'],
      values: { error: '' },
    }),
  )
  // With a local connection, the server would find the chart in the project's directory.
  const run = (...words: string[]) => site.run(0, words, join(site.place.dir, 'values'))
  const command = site.place.command.map((word) => word.replace('apply.yaml', '../apply.yaml'))
  expect(await run(...command)).toContain('1.0.0 from your machine')
  site.write('charts/own/templates/new.bak', '')
  utimesSync(join(site.place.dir, 'charts/own/Chart.yaml'), 1, 1)
  await run(...command)
  expect(await site.helmRuns('own')).toBe(1)
  site.write('charts/own/templates/more.yaml', documents(map('own-more')))
  await run(...command)
  expect([await site.helmRuns('own'), (await site.uids('cm/own-more')).length]).toEqual([2, 1])
  await site.kubectl('delete deploy/own')
  expect(await site.run(0, ['status.yaml'])).toContain('own lacks its Deployment default/own')
}

export const checkCases = { repositoryDown, resolvedVersion, chartCrds, ownFiles }
