import type { KubeObject } from '../../kubernetes/manifest.js'
import { type ChartSpec, chartSpec, configOf, isHelmChart, packagedChart } from '../kinds.js'
import { fileObjects, inheritedPolicy } from './policy.js'
import type { Situation } from './situation.js'

const policyOf = (object: KubeObject | undefined): ChartSpec['failurePolicy'] =>
  chartSpec(object).failurePolicy

/**
 * Warns of each chart that k3s would uninstall after a failed upgrade, unless the user has chosen that policy.
 * @param entries the objects that stay in the cluster; the charts among them and the packaged charts are checked
 * @param written the objects that tsplay writes
 */
export function policyWarnings(
  situation: Situation,
  entries: readonly KubeObject[],
  written: readonly KubeObject[],
): string[] {
  const { request, cluster } = situation
  const asDeclared = cluster.indexOf([...fileObjects(situation), ...written])
  const afterRun = cluster.indexOf([...fileObjects(situation), ...cluster.all(), ...written])
  return [...entries.filter(isHelmChart), ...request.packaged.map(packagedChart)].flatMap((chart) => {
    const policySource = afterRun(configOf(chart)) ?? afterRun(chart)
    if (!policySource) return []
    const isUsersChoice =
      Boolean(policyOf(asDeclared(policySource))) || policyOf(asDeclared(chart)) === 'reinstall'
    const policy = policyOf(policySource) ?? policyOf(afterRun(chart)) ?? 'reinstall'
    if (isUsersChoice || policy !== 'reinstall') return []
    return `${cluster.labelOf(policySource)} lets k3s uninstall the chart, with its data, if an upgrade fails: set its spec.failurePolicy to ${inheritedPolicy(configOf(chart), cluster)}`
  })
}
