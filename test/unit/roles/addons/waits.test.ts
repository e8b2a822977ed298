import { expect, it } from 'vitest'
import { componentPlan } from '../../../../roles/lib/k3s/upgrade/components/plan.js'
import type { KubeObject } from '../../../../roles/lib/kubernetes/manifest.js'
import { uidOf } from '../../../../roles/lib/objects/kinds.js'
import { planCharts } from '../../../../roles/lib/objects/plan/charts.js'
import { hangingServices } from '../../../../roles/lib/objects/plan/leaving-charts.js'
import { entriesOf } from '../../../../roles/lib/objects/plan/ownership.js'
import { planWaits } from '../../../../roles/lib/objects/plan/waits.js'
import { writeOf } from '../../../../roles/lib/objects/state/dry-run.js'
import { readRecord, recordObject, type Wait } from '../../../../roles/lib/objects/state/record.js'
import { chart, live, plan, release, situationOf } from '../plan/situations.js'

const web = live('apps/v1 Deployment shop/web')
const uninstall = { object: release(), deletedUid: uidOf(release()) }

it.each<[string, Wait, KubeObject[], object, number[]]>([
  ['a requested workload', { object: web }, [web], { wait: true }, [1, 0]],
  ['a HelmChart', { object: chart }, [chart], { wait: true }, [1, 0]],
  ['a workload, while nodes change', { object: web }, [web], { wait: true, changes_nodes: true }, [0, 1]],
  ['a workload, without cluster_addons_wait', { object: web }, [web], {}, [0, 0]],
  ['a removed workload', { object: web }, [], { wait: true }, [0, 0]],
  ['an uninstall', uninstall, [], {}, [1, 0]],
  ['the uninstall of a chart that is back', uninstall, [chart], {}, [0, 0]],
  ['the deletion of another UID', { object: web, deletedUid: 'a' }, [], {}, [0, 0]],
])('repeats, postpones or drops the wait for %s', (_title, wait, wanted, args, counts) => {
  const record = readRecord(JSON.stringify(recordObject({ entries: [], files: [], waits: [wait] })))
  const situation = {
    ...situationOf([], [web, chart, { ...release(), status: 'deployed' }], wanted, args),
    record,
  }
  const { due, later } = planWaits(situation, entriesOf(situation))
  expect([due.length, later.length]).toEqual(counts)
})

it.each([
  ['that the run disables', { annotations: { 'objectset.rio.cattle.io/owner-name': 'traefik' } }, true],
  ['that k3s is deleting', { deletionTimestamp: 'now' }, false],
])('does not wait for a Traefik %s', (_title, metadata, changes_nodes) => {
  const spec = { chart: 'https://%{KUBERNETES_API}%/static/charts/traefik-37.1.1.tgz' }
  const traefik = live('helm.cattle.io/v1 HelmChart kube-system/traefik', { spec }, metadata)
  const config = live('helm.cattle.io/v1 HelmChartConfig kube-system/traefik', {
    spec: { valuesContent: 'a: 1' },
  })
  const args = { controller: true, changes_nodes }
  expect(plan([config], [traefik], [], args)).toMatchObject({
    objects: [],
    lines: ['delete HelmChartConfig kube-system/traefik'],
  })
  expect(
    planCharts(situationOf([], [traefik], [config], args), [config], [writeOf(config, undefined)], []),
  ).toEqual([])
})

it('names the Service that hangs without ServiceLB, before and after the run', () => {
  const name = 'Service kube-system/traefik'
  const removals = [
    { component: 'traefik', found: { own: [name], lost: [], users: [] } },
    { component: 'servicelb', found: { own: [], lost: [], users: [name, 'Service shop/web'] } },
  ]
  expect(componentPlan(removals, false).warnings.slice(2)).toEqual([expect.stringContaining(`${name} hangs`)])
  const finalizers = ['service.kubernetes.io/load-balancer-cleanup']
  const services = [
    live(`v1 ${name}`, {}, { finalizers, deletionTimestamp: 'now' }),
    live('v1 Service shop/web', {}, { finalizers }),
  ]
  expect(hangingServices(services).map(String)).toEqual([expect.stringContaining(name)])
})
