import { expect } from 'vitest'
import { manifests, patiently } from './manifests.js'
import { expiringJob, hook, map, webhook, workload } from './samples.js'
import { documents, type Site } from './site.js'
import { loadObjects, ofDistribution } from './stored.js'

export async function expectJobRuns(site: Site, name: string, count: number): Promise<void> {
  await expect
    .poll(async () => [await site.uids(`job/${name}`), await site.jobRuns(name)], patiently)
    .toEqual([[], count])
}

async function expiringJobs(site: Site): Promise<void> {
  expect(await site.apply(manifests(expiringJob('migrate')))).not.toContain('result of Job')
  await expectJobRuns(site, 'migrate', 1)
  await site.expectEmptyPlan()
  await site.apply(manifests(expiringJob('migrate')), '-e', 'rerun_jobs=default/migrate')
  await expectJobRuns(site, 'migrate', 2)
  const failing = expiringJob('migrate', '1', { completions: 1, activeDeadlineSeconds: 1 })
  const endless = expiringJob('endless', '1', { completions: 1 })
  for (const runs of [3, 4]) {
    expect(await site.fails(manifests(failing))).toContain('Job default/migrate has failed')
    await expectJobRuns(site, 'migrate', runs)
  }
  expect(await site.apply({ ...manifests(endless), cluster_addons_wait_timeout: 1 })).toMatch(
    /result of Job default\/endless is unknown.*rerun.jobs/,
  )
  await site.kubectl('delete job endless')
}

async function injectedFields(site: Site): Promise<void> {
  const vars = (ca: string, value: number) =>
    manifests({
      objects: [
        webhook('injected', ca, `${value}`),
        workload('Deployment', 'scaled', { minReadySeconds: value, replicas: value - 1 }),
      ],
      ignore_fields: ['spec.replicas'],
    })
  await site.apply(vars('placeholder', 1))
  await site.injectCa('injected', 'first')
  await site.apply(vars('placeholder', 2))
  expect([await site.caOf('injected'), (await site.get('deploy/scaled')).spec]).toMatchObject([
    'first',
    { replicas: 0, minReadySeconds: 2 },
  ])
  await site.injectCa('injected', 'second')
  await site.kubectl('scale deploy/scaled --replicas=2')
  await site.expectEmptyPlan()
  await site.apply(vars('own', 2))
  expect([await site.caOf('injected'), (await site.get('deploy/scaled')).spec.replicas]).toEqual(['own', 2])
  await site.kubectl('delete deploy/scaled')
}

async function aggregatedRole(site: Site): Promise<void> {
  const role = (name: string, more: object) => ({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRole',
    metadata: { name, labels: { name } },
    ...more,
  })
  const rules = [{ apiGroups: [''], resources: ['pods'], verbs: ['get'] }]
  const aggregationRule = { clusterRoleSelectors: [{ matchLabels: { name: 'part' } }] }
  await site.apply(manifests(role('part', { rules }), role('whole', { aggregationRule, rules: [] })))
  await expect.poll(async () => (await site.get('clusterrole whole')).rules, patiently).toEqual(rules)
  await site.expectEmptyPlan()
}

/** The record of 0.6.0 does not say that its Job has run. The Job has expired since. */
export async function migrateJobs(site: Site): Promise<void> {
  const vars = {
    ...manifests(
      site.write(
        'earlier.yaml',
        documents(map('earlier'), expiringJob('earlier'), webhook('earlier', 'placeholder')),
      ),
    ),
    cluster_charts: [site.chart('earlier', [hook('earlier')])],
  }
  await loadObjects(site, ofDistribution(site, 'objects-uids'))
  await site.injectCa('earlier', 'injected')
  expect(await site.apply(vars)).toContain('Job default/earlier counts as finished')
  await site.expectEmptyPlan()
  expect([await site.jobRuns('earlier'), await site.helmRuns('earlier'), await site.caOf('earlier')]).toEqual(
    [0, 1, 'injected'],
  )
}

export const secondPlanCases = { expiringJobs, injectedFields, aggregatedRole }
