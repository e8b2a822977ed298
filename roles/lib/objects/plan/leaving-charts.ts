import { type Problem, refusal } from 'tsplay/kit'
import { type KubeObject, labelOf } from '../../kubernetes/manifest.js'
import { chartOfConfig, chartSpec, isHelmChart } from '../kinds.js'
import type { Situation } from './situation.js'

/** Whether k3s is uninstalling a HelmChart, or will after this run has restarted it. No Job installs such a chart. */
export function isBeingUninstalled(live: KubeObject, { request }: Situation): boolean {
  const isTraefik = /^https:\/\/%\{KUBERNETES_API\}%\/static\/charts\/traefik-/.test(
    chartSpec(live).chart ?? '',
  )
  const isPackaged =
    isTraefik && live.metadata.annotations?.['objectset.rio.cattle.io/owner-name'] === 'traefik'
  const isDisabled = isPackaged && request.controller && !request.packaged.includes(live.metadata.name)
  return Boolean(live.metadata.deletionTimestamp) || (isDisabled && request.changes_nodes)
}

/** Returns the HelmChart that a HelmChartConfig still has an effect on. */
export function configuredChart(config: KubeObject, situation: Situation): KubeObject | undefined {
  const chart = situation.cluster.get(chartOfConfig(config))
  return chart && !isBeingUninstalled(chart, situation) ? chart : undefined
}

/** Without ServiceLB, nothing removes the finalizer of a Service that it has served. */
export const hangingServices = (services: readonly KubeObject[]): Problem[] =>
  services.flatMap((service) => {
    const { name, namespace, deletionTimestamp, finalizers } = Object(service.metadata)
    if (!deletionTimestamp || !finalizers?.includes('service.kubernetes.io/load-balancer-cleanup')) return []
    return refusal(`the deletion of ${labelOf(service)} waits for its load balancer`, {
      text: 'If you have disabled servicelb, remove the finalizer',
      lines: [`kubectl patch service -n ${namespace} ${name} -p '{"metadata":{"finalizers":null}}'`],
    })
  })

/** Names the requested charts that a later run must install again. */
export const uninstallWarnings = ({ request, cluster }: Situation): Problem[] =>
  request.objects
    .filter((chart) => isHelmChart(chart) && cluster.get(chart)?.metadata.deletionTimestamp)
    .map((chart) => refusal(`k3s is uninstalling ${labelOf(chart)}`, 'Apply again when it is gone'))
