import { setTimeout as sleep } from 'node:timers/promises'
import { expect } from 'vitest'
import { runFailing } from '../driver/program.js'
import type { Refusal } from '../driver/report.js'
import { charts, claimOwners, scalable } from './charts.js'
import { awaitGate, endGate, gate } from './interruptions.js'
import { manifests, patiently } from './manifests.js'
import { claim, hook, idlePod, map, object } from './samples.js'
import { documents, type Site } from './site.js'

async function failsWith(site: Site, refusal: Refusal, vars: object): Promise<void> {
  const { program, dir, command } = site.place
  site.request(vars)
  await runFailing(refusal, [...command, '-i', site.inventory], {
    program,
    cwd: dir,
    logDir: dir,
    env: site.env,
  })
}

async function extraManifests(site: Site): Promise<void> {
  const extra = (...objects: object[]) => ({
    extra_manifests: [site.write('extra.yaml', documents(...objects))],
  })
  await site.create(map('x-foreign'))
  await site.apply(extra(map('x-foreign'), map('x-moved'), map('x-dropped'), map('x-last'), claim('x-data')))
  const staying = 'cm/x-foreign cm/x-moved pvc/x-data'
  const before = await site.uids(staying)
  await failsWith(site, ['objects-refused', 'extra.yaml', 'empty'], extra())
  await site.apply({ ...extra(map('x-last', '2')), ...manifests(map('x-moved')) })
  expect([(await site.get('cm/x-last')).data.value, await site.uids(`${staying} cm/x-dropped`)]).toEqual([
    '2',
    before,
  ])
  await site.expectEmptyPlan()
  await site.discard({})
  expect(await site.uids(`${staying} cm/x-last`)).toEqual([before[0]])
  await site.expectEmptyPlan()
}

/** An object that moves from a chart to a file remains tsplay's. */
async function chartToFile(site: Site): Promise<void> {
  const vars = (inChart: object[], inFile: object[]) => ({
    ...charts(site.chart('giver', [map('giver'), ...inChart])),
    extra_manifests: [site.write('taker.yaml', documents(map('taker'), ...inFile))],
  })
  await site.apply(vars([map('given')], []))
  const before = await site.uids('cm/given')
  await site.apply(vars([], [map('given')]))
  expect(await site.uids('cm/given')).toEqual(before)
  await site.apply({})
  expect(await site.uids('cm/given cm/giver cm/taker')).toEqual([])
}

async function chartConfigs(site: Site): Promise<void> {
  const config = (objects: object[]) =>
    object(
      'helm.cattle.io/v1',
      'HelmChartConfig',
      'tuned',
      { spec: { valuesContent: JSON.stringify({ objects }) } },
      { namespace: 'kube-system' },
    )
  const tuned = charts(site.chart('tuned', [claim('tuned')]))
  await site.apply(tuned)
  const before = await site.uids('pvc/tuned')
  await failsWith(site, ['objects-failed', 'tuned', 'immutable'], {
    ...tuned,
    ...manifests(config([claim('tuned', '2Mi')])),
  })
  await site.apply(tuned)
  expect([await site.uids('pvc/tuned'), await site.uids('helmchartconfig/tuned -n kube-system')]).toEqual([
    before,
    [],
  ])
  await site.create(config([claim('tuned')]))
  expect(await site.expectEmptyPlan()).toMatch(/HelmChartConfig kube-system\/tuned .*spec\.failurePolicy/)
}

/** The run of Helm for a new failure policy takes back a replica that was added by hand. */
async function scaledByHand(site: Site): Promise<void> {
  const vars = scalable(site, 'cache', 1)
  await site.apply(vars)
  const job = 'job/helm-install-cache -n kube-system'
  const [first] = await site.uids(job)
  await site.patch('helmchart cache -n kube-system', { spec: { failurePolicy: 'reinstall' } })
  const hasRunAgain = async () => {
    const { metadata, status } = await site.get(job)
    return metadata.uid !== first && status.succeeded === 1
  }
  await expect.poll(hasRunAgain, patiently).toBe(true)
  await site.kubectl('scale statefulset cache --replicas 2')
  await expect.poll(() => site.uids('pvc/data-cache-1 pod/cache-1'), patiently).toHaveLength(2)
  expect(await site.apply(vars)).toMatch(/new failure policy.*its data is kept: data-cache-1/s)
  await expect.poll(() => claimOwners(site, 'data-cache-1'), patiently).toEqual(['Namespace'])
  await site.discard({})
}

async function slowChart(site: Site): Promise<void> {
  const pod = object(
    'v1',
    'Pod',
    'slow',
    { spec: idlePod },
    { annotations: { 'helm.sh/hook': 'pre-install' } },
  )
  const vars = { ...charts(site.chart('slow', [pod, map('slow')])), cluster_addons_wait_timeout: 15 }
  expect(await site.fails(vars)).toContain('slow is not installed yet: Helm has not succeeded in 15 s')
  await expect.poll(() => site.uids('pod/slow'), patiently).toHaveLength(1)
  await site.kubectl('delete pod slow')
  await expect.poll(() => site.uids('cm/slow'), patiently).toHaveLength(1)
}

async function noPods(site: Site): Promise<void> {
  await site.kubectl('cordon server-1')
  const output = await site
    .apply(charts(site.chart('early', [map('early')])))
    .finally(() => site.kubectl('uncordon server-1'))
  expect(output).toContain('early is not installed yet: no node can run its pod')
  await expect.poll(() => site.uids('cm/early'), patiently).toHaveLength(1)
}

/** The hook outlasts the 30 s for which the pod of a deleted Job lives on. */
async function correctedHook(site: Site): Promise<void> {
  for (const [at, phase] of ['Failed', 'Succeeded', 'Failed', 'Succeeded'].entries()) {
    const vars = charts(site.chart('hooked', [hook('hooked'), gate('hooked', `${at}`), claim('hooked')]))
    const end = async (): Promise<void> => {
      await awaitGate(site, 'hooked', `${at}`)
      await sleep(at === 1 ? 40_000 : 0)
      await endGate(site, 'hooked', phase)
    }
    await Promise.all([phase === 'Failed' ? site.fails(vars) : site.apply(vars), end()])
    expect(await site.helmRuns('hooked')).toBe(at + 1)
  }
  expect((await site.get('pvc/hooked')).metadata.annotations).not.toHaveProperty(['helm.sh/resource-policy'])
  await site.expectEmptyPlan()
}

export const k3sCases = {
  correctedHook,
  extraManifests,
  chartToFile,
  chartConfigs,
  scaledByHand,
  slowChart,
  noPods,
}
