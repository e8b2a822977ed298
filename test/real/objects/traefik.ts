import { resolve } from 'node:path'
import { expect } from 'vitest'
import { parseK3s } from '../../lab/k3s-releases.js'
import { options } from '../driver/options.js'
import { buildIn } from '../driver/program.js'
import { charts } from './charts.js'
import { hook } from './samples.js'
import { Site } from './site.js'

const redirections = { entryPoint: { to: 'websecure', scheme: 'https' } }

const vars = (release: 0 | 1, web?: object) => ({
  k3s_version: parseK3s(options.k3s).versions[release],
  k3s_disable: ['servicelb', 'metrics-server', 'local-storage'],
  k3s_traefik_values: web && { ports: { web } },
})

const revisions = (site: Site): Promise<number[]> =>
  Promise.all(
    ['traefik-crd', 'traefik'].map(
      async (name) => (await site.uids(`secret -n kube-system -l owner=helm,name=${name}`)).length,
    ),
  )

const redirects = async (site: Site): Promise<boolean> =>
  (await site.kubectl('get deploy/traefik -n kube-system -o json')).includes('redirections.entryPoint')

async function create(site: Site): Promise<void> {
  await site.apply(vars(0, { redirections }))
  await site.expectEmptyPlan()
  expect([await revisions(site), await redirects(site)]).toEqual([[1, 1], true])
}

/** The first release must have a chart before 39, and the second a later one. */
async function upgrade(site: Site): Promise<void> {
  site.request(vars(1, { redirections }))
  expect(await site.run(0, ['upgrade', '--yes'])).toMatch(
    /may replace Traefik's chart.*chart [\d.]+ → [\d.]+ is a new major/,
  )
  expect([await revisions(site), await redirects(site)]).toEqual([[2, 2], true])
  expect(await site.run(0, ['status'])).not.toContain('redirections')
}

async function removeValues(site: Site): Promise<void> {
  await site.apply(vars(1))
  await site.expectEmptyPlan()
  expect(await redirects(site)).toBe(false)
}

/** A cluster of the last release needs no restart, and no run of Helm. */
async function earlierCluster(site: Site): Promise<void> {
  await site.run(0, ['reset.yaml', '-e', 'confirm=tsplay-lab'])
  site.request({
    ...vars(0, { redirections, http: { redirections } }),
    ...charts(site.chart('carried', [hook('carried')], { version: undefined })),
  })
  await new Site({ ...site.place, program: buildIn(resolve(options.earlier)).program }).run(
    0,
    site.place.command,
  )
  const state = async () => [
    await revisions(site),
    await site.helmRuns('carried'),
    await site.uids('job -n kube-system'),
    await site.startTimes(),
  ]
  const before = await state()
  expect(await site.run(0, site.place.command)).not.toMatch(/restart server-1/i)
  await site.expectEmptyPlan()
  expect(await state()).toEqual(before)
}

export const traefikSteps = { create, upgrade, removeValues, earlierCluster }
