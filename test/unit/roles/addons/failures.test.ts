import { expect, it } from 'vitest'
import { kubeFailedDownloads } from '../../../../roles/kube_addons/functions/manifests.js'
import { checkCharts } from '../../../../roles/lib/objects/plan/chart-checks.js'
import { awaitFiles } from '../../../../roles/lib/objects/run/workloads.js'
import { type ChartJob, noNode } from '../../../../roles/lib/objects/state/jobs.js'
import { problemText } from '../../../../runner/problems.js'
import { chart, live, plan, situationOf } from '../plan/situations.js'

it.each([
  ['data.color', []],
  ['data.colour', [expect.stringContaining('ignore_fields has no effect')]],
])('the path %s in ignore_fields gives the refusals %j', (field, refusals) => {
  const map = live('v1 ConfigMap shop/web', { data: { color: 'red' } })
  const sources = [
    {
      label: 'a.yaml',
      origin: 'a.yaml',
      namespace: 'shop',
      state: 'present',
      objects: [map],
      ignore_fields: [field],
    },
  ]
  expect(plan([map], [], [], { sources }).refusals.map(problemText)).toEqual(refusals)
})

it.each([
  ['the image helm cannot be pulled', 1],
  [noNode, 0],
  [undefined, 0],
])('a pending chart whose pod has the obstacle "%s" gives %i failures', (obstacle, count) => {
  const situation = situationOf([chart], [])
  situation.cluster.jobs = [
    { object: live('batch/v1 Job kube-system/helm-install-db'), obstacle } as ChartJob,
  ]
  const { failures, lasting } = checkCharts(situation, [{ chart, state: 'pending', writes: [] }], {
    hasLateWrites: false,
  } as never)
  expect([failures.length, lasting.length]).toEqual([count, 1 - count])
})

it.each([
  ['new', []],
  ['old', [expect.stringContaining('k3s has not applied the manifest extra.yaml')]],
])(
  'a file of extra_manifests whose Addon has the %s checksum gives the failures %j',
  async (checksum, expected) => {
    const addon = live('k3s.cattle.io/v1 Addon kube-system/extra', { spec: { checksum } })
    const stdout = Buffer.from(JSON.stringify({ kind: 'List', items: [addon] }))
    const run = async () => ({ code: 0, stdout, stderr: Buffer.alloc(0) })
    const host = { run, query: run }
    const execution = {
      host,
      client: { host, kubectl: '', timeout: 1 },
      request: { timeout: 0 },
      warnings: [],
      failures: [],
    }
    await awaitFiles(execution as never, [{ name: 'extra.yaml', checksum: 'new' }] as never)
    expect(execution.failures).toEqual(expected)
  },
)

it('names a failed download without the secrets of its URL', () => {
  const results = [
    { item: { url: 'https://example.org/a.yaml' }, status: 200 },
    { item: { url: 'https://example.org/b.yaml?token=PLANTED' }, status: -1 },
  ]
  expect(kubeFailedDownloads({ results } as never).map(({ cause }) => cause)).toEqual([
    'example.org/b.yaml cannot be downloaded, so this run changes no object or chart',
  ])
})
