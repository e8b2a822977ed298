import { expect } from 'vitest'
import { charts } from './charts.js'
import { manifests } from './manifests.js'
import { expiringJob, hook, map, workload } from './samples.js'
import type { Site } from './site.js'

const waiting = (seconds: number) => ({ cluster_addons_wait: true, cluster_addons_wait_timeout: seconds })

/** The command `apply` ends early on an empty plan. */
const applyAgain = (site: Site, code: number): Promise<string> => site.run(code, ['apply', '--yes'])

async function repeatedWorkloadWait(site: Site): Promise<void> {
  const stuck = (name: string) => workload('Deployment', name, { replicas: 1 })
  const vars = {
    ...manifests({ objects: [stuck('of-file')], ignore_fields: ['spec.replicas'] }),
    ...charts(site.chart('awaited', [stuck('of-chart'), hook('awaited')])),
  }
  const both = /not ready after \d+ s: Deployment default\/of-file, Deployment default\/of-chart/
  expect(await site.fails({ ...vars, ...waiting(site.place.isK3s ? 40 : 1) })).toMatch(both)
  site.request({ ...vars, ...waiting(1) })
  expect(await applyAgain(site, 2)).toMatch(both)
  await site.kubectl('scale deploy/of-file deploy/of-chart --replicas=0')
  site.request({ ...vars, ...waiting(60) })
  expect(await applyAgain(site, 0)).toContain('await chart default/awaited')
  await site.expectEmptyPlan()
  expect(await site.helmRuns('awaited')).toBe(1)
}

async function repeatedJobWait(site: Site): Promise<void> {
  const job = expiringJob('doomed', '1', {
    completions: 1,
    activeDeadlineSeconds: 1,
    ttlSecondsAfterFinished: 3600,
  })
  expect(await site.fails({ ...manifests(job), ...waiting(60) })).toContain('Job default/doomed has failed')
  expect(await applyAgain(site, 2)).toContain('Job default/doomed has failed')
  await site.apply(waiting(60))
  expect(await site.uids('cm/tsplay-addons -n kube-system')).toEqual([])
}

async function repeatedDeletionWait(site: Site): Promise<void> {
  await site.create(map('held', '1', { finalizers: ['lab.example/cleanup'] }))
  await site.fails({
    ...manifests({ objects: [map('held')], state: 'absent' }),
    cluster_addons_wait_timeout: 1,
  })
  expect(await applyAgain(site, 2)).toContain('default/held has not finished in 1 s')
  await site.patch('cm held', { metadata: { finalizers: null } })
  await site.expectEmptyPlan()
}

export const waitCases = { repeatedWorkloadWait, repeatedJobWait, repeatedDeletionWait }
