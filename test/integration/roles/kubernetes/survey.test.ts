import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { requestArgs, requestOf } from '../../../../roles/lib/objects/input/request.js'
import { configOf, packagedChart } from '../../../../roles/lib/objects/kinds.js'
import { Cluster } from '../../../../roles/lib/objects/state/cluster.js'
import { jobReference } from '../../../../roles/lib/objects/state/jobs.js'
import { readRecord } from '../../../../roles/lib/objects/state/record.js'
import { readHelmCharts, survey } from '../../../../roles/lib/objects/state/survey.js'
import { kubernetesTools } from '../../../support/api-server.js'
import { awaitCrds, useApiServer } from '../../../support/kubernetes.js'
import { localHost } from '../../../support/local-host.js'

vi.setConfig({ testTimeout: 120_000, hookTimeout: 120_000 })

const api = useApiServer()
const packaged = ['traefik-crd', 'traefik']
const charts = packaged.map(packagedChart)

async function create(...objects: object[]): Promise<void> {
  const path = join(api.home(), 'objects.json')
  writeFileSync(path, JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }))
  await api.kubectl('create', '-f', path)
}

const crdOf = (kind: string, plural = `${kind.toLowerCase()}s`) => ({
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: `${plural}.helm.cattle.io` },
  spec: {
    group: 'helm.cattle.io',
    scope: 'Namespaced',
    names: { kind, plural },
    versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }],
  },
})

const jobs = charts.map(jobReference).map((job) => ({
  ...job,
  metadata: { ...job.metadata, labels: { 'helmcharts.helm.cattle.io/chart': 'traefik' } },
  spec: { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'helm', image: 'helm' }] } } },
}))

const finish = (chart: string) =>
  api.kubectl(
    ...`patch job helm-install-${chart} -n kube-system --subresource=status --type=merge -p`.split(' '),
    '{"status":{"succeeded":1}}',
  )

/** Expects the survey to find what the full lists have. Returns the number of its starts of kubectl. */
async function compareWithLists(): Promise<number> {
  const PATH = `${kubernetesTools}/server/bin:${process.env.PATH}`
  const host = localHost(['dash'], { PATH, HOME: api.home(), KUBECONFIG: join(api.home(), 'kubeconfig') })
  const client = { host, kubectl: 'kubectl', timeout: 30 }
  const request = requestOf(requestArgs.parse({ record: '', controller: true, packaged }))
  const found = await survey(client, request, readRecord(''))
  const starts = host.log.runs
  const listed = new Cluster()
  await readHelmCharts(client, listed)
  expect(new Set(found.all())).toEqual(new Set(listed.all()))
  expect(new Set(found.jobs)).toEqual(new Set(listed.jobs))
  return starts
}

it('reads installed packaged charts and their releases with two starts of kubectl, and others from the full lists', async () => {
  expect(await compareWithLists()).toBeGreaterThan(2)
  await create(crdOf('HelmChart'), crdOf('HelmChartConfig'))
  await awaitCrds(api.kubectl)
  await create(...charts, ...jobs, configOf(charts[0]!))
  await finish('traefik-crd')
  await create(configOf(charts[1]!))
  expect(await compareWithLists()).toBeGreaterThan(2)
  await finish('traefik')
  expect(await compareWithLists()).toBe(2)
  await api.kubectl('delete', 'helmchartconfig', 'traefik', '-n', 'kube-system')
  expect(await compareWithLists()).toBeGreaterThan(2)
})

it.each(['dash', 'bash', 'busybox'])('reads the nodes, or the error, under %s', async (shell) => {
  await create({ apiVersion: 'v1', kind: 'Node', metadata: { name: shell } })
  // As on a full disk, no temporary file can be written.
  const host = { shell, env: { TMPDIR: '/dev/null' } }
  const read = async (kubectl: string) => (await api.run('k3s_cluster_info', { kubectl }, host)).fields
  const nodes = expect.arrayContaining([expect.objectContaining({ name: shell })])
  expect(await read('kubectl')).toMatchObject({ answered: true, nodes })
  expect(await read('kubectl --token=wrong')).toMatchObject({
    answered: false,
    error: expect.stringContaining('You must be logged in'),
  })
  // This API server is not k3s, so it has no list of members.
  const { fields } = await api.run('k3s_cluster_info', { kubectl: 'kubectl', agentless: true }, { shell })
  expect(fields).toMatchObject({ responds: true, error: expect.stringMatching(/etcd members.*NotFound/) })
})
