import { type Problem, withCode, wrongSetting } from 'tsplay/kit'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { acceptGapAdvice, policyGap } from '../../kubernetes/network-policies.js'
import { objectsOf, type Request } from '../input/request.js'
import { chartSpec, isHelmChart, isWorkload, kindOf } from '../kinds.js'
import type { Cluster } from '../state/cluster.js'
import { someOf } from './names.js'

/** Returns the requested NetworkPolicies that the cluster lacks, unless it certainly enforces them. */
export const doubtfulPolicies = ({ objects, policy_support }: Request, cluster: Cluster): KubeObject[] =>
  policy_support
    ? objects.filter((object) => kindOf(object) === 'networking.k8s.io/NetworkPolicy' && !cluster.get(object))
    : []

function componentsOf(object: KubeObject): string[] {
  if (isHelmChart(object)) return [chartSpec(object).chart ?? object.metadata.name]
  const containers = isWorkload(object) ? Object(object.spec).template?.spec?.containers : []
  return Array.isArray(containers) ? containers.map((container) => String(container?.image)) : []
}

/**
 * Refuses new NetworkPolicies that would have no effect.
 * @param images those of the DaemonSets in the cluster
 */
export function unenforcedProblems(request: Request, cluster: Cluster, images: readonly string[]): Problem[] {
  const policies = doubtfulPolicies(request, cluster)
  if (policies.length === 0) return []
  const gap = policyGap(request.policy_support!, [
    ...images,
    ...request.objects.flatMap(componentsOf),
    ...request.charts.flatMap(({ chart_ref }) => chart_ref ?? []),
  ])
  if (!gap) return []
  const { origin = '' } = request.sources.find((each) => cluster.indexOf(objectsOf(each))(policies[0]!)) ?? {}
  const problem = wrongSetting(
    { setting: 'cluster_manifests', path: [origin] },
    `traffic would pass despite ${someOf(policies.map(cluster.labelOf))}: ${gap.cause}`,
    gap.remedy,
    acceptGapAdvice,
  )
  return [withCode('network-policy', problem)]
}
