import type { KubeObject } from '../../../kubernetes/manifest.js'
import { isWorkload, kindOf, reference } from '../../kinds.js'
import type { Cluster } from '../../state/cluster.js'

interface Binding {
  readonly subjects?: readonly { kind: string; name: string; namespace?: string }[] | null
  readonly roleRef?: { name: string }
}

/** Returns the ServiceAccount of a workload, its ClusterRoleBindings and their ClusterRoles, as far as the survey has them. */
export function accessOf(workload: KubeObject, cluster: Cluster): KubeObject[] {
  const { namespace } = workload.metadata
  const name: string = Object(workload.spec).template?.spec?.serviceAccountName ?? 'default'
  const bindings = cluster
    .all()
    .filter((object) => kindOf(object) === 'rbac.authorization.k8s.io/ClusterRoleBinding')
    .filter((binding) =>
      (binding as Binding).subjects?.some(
        (subject) =>
          subject.kind === 'ServiceAccount' && subject.name === name && subject.namespace === namespace,
      ),
    )
  const roles = bindings.map((binding) =>
    reference('rbac.authorization.k8s.io/v1', 'ClusterRole', (binding as Binding).roleRef?.name ?? ''),
  )
  return [reference('v1', 'ServiceAccount', name, namespace), ...bindings, ...roles].flatMap(
    (object) => cluster.get(object) ?? [],
  )
}

/**
 * An operator may be spread over several sources. Returns the objects of one, with each leaving workload that it has or
 * gives access to, and all the access of that workload.
 */
export function withAccess(
  members: readonly KubeObject[],
  leaving: readonly KubeObject[],
  cluster: Cluster,
): KubeObject[] {
  const linked = leaving
    .filter(isWorkload)
    .map((workload) => [workload, ...accessOf(workload, cluster)])
    .filter((objects) => objects.some((object) => members.includes(object)))
  return [...new Set([...members, ...linked.flat()])]
}
