import type { UserRequest } from './request.js'

/** The fields that this role reads from bindings, ConfigMaps, ClusterRoles and Namespaces. */
export interface ClusterObject {
  readonly kind: string
  readonly metadata: { readonly name: string; readonly namespace?: string }
  readonly roleRef?: { readonly name: string }
  readonly subjects?: readonly { readonly kind: string; readonly name: string }[]
  readonly data?: Readonly<Record<string, string>>
}

/** The record of an issued certificate. Kubernetes deletes signing requests after an hour, and cannot revoke certificates. */
export interface Issued {
  readonly groups: readonly string[]
  readonly expires: string
}

const rbac = 'rbac.authorization.k8s.io'

const metadataOf = ({ id, user }: UserRequest, namespace: string | null) => ({
  name: id,
  ...(namespace === null ? {} : { namespace }),
  labels: { 'app.kubernetes.io/managed-by': 'tsplay' },
  annotations: { 'tsplay.dev/user': user },
})

export const findObject = (objects: readonly ClusterObject[], kind: string, name: string) =>
  objects.find((object) => object.kind === kind && object.metadata.name === name)

/** Returns the user's recorded certificates that have not expired. */
export function validCertificates(
  { id }: UserRequest,
  objects: readonly ClusterObject[],
  now: number,
): Issued[] {
  const all: Issued[] = JSON.parse(findObject(objects, 'ConfigMap', id)?.data?.certificates ?? '[]')
  return all.filter(({ expires }) => Date.parse(expires) > now)
}

/** Builds the ConfigMap that records the user's certificates. */
export const recordOf = (request: UserRequest, certificates: readonly Issued[]) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: metadataOf(request, 'kube-system'),
  data: { certificates: JSON.stringify(certificates) },
})

/** Returns error messages if the requested role or namespace does not exist. */
export function missingObjects(
  { role, namespace, revoke }: UserRequest,
  objects: readonly ClusterObject[],
): string[] {
  return [
    role !== null &&
      !findObject(objects, 'ClusterRole', role) &&
      `the cluster has no ClusterRole ${role}: use view, edit, admin or one of your own`,
    namespace !== null &&
      !revoke &&
      !findObject(objects, 'Namespace', namespace) &&
      `the cluster has no namespace ${namespace}: create it, for example with cluster_namespaces`,
  ].filter((problem) => problem !== false)
}

/** Plans the bindings: at most one per namespace and one cluster-wide. `roleRef` is immutable, so a new role recreates one. */
export function bindingChanges(request: UserRequest, objects: readonly ClusterObject[]) {
  const { user, role, namespace, revoke, id } = request
  const userBindings = objects.filter(
    ({ roleRef, metadata }) => roleRef !== undefined && metadata.name === id,
  )
  const inNamespace = userBindings.filter(({ metadata }) => (metadata.namespace ?? null) === namespace)
  if (revoke) return { deleted: namespace === null ? userBindings : inNamespace, applied: [] }
  if (role === null) return { deleted: [], applied: [] }
  const binding = {
    apiVersion: `${rbac}/v1`,
    kind: namespace === null ? 'ClusterRoleBinding' : 'RoleBinding',
    metadata: metadataOf(request, namespace),
    roleRef: { apiGroup: rbac, kind: 'ClusterRole', name: role },
    subjects: [{ apiGroup: rbac, kind: 'User', name: user }],
  }
  return { deleted: inNamespace.filter(({ roleRef }) => roleRef!.name !== role), applied: [binding] }
}

/** Returns one line for each binding whose subject is the user or one of these groups. */
export function accessLines(
  user: string,
  groups: readonly string[],
  bindings: readonly ClusterObject[],
): string[] {
  return bindings.flatMap(({ kind, metadata: { name, namespace }, roleRef, subjects = [] }) =>
    subjects
      .filter((subject) =>
        subject.kind === 'User'
          ? subject.name === user
          : subject.kind === 'Group' && groups.includes(subject.name),
      )
      .map((subject) => {
        const groupSuffix = subject.kind === 'Group' ? ` through the group ${subject.name}` : ''
        return `${roleRef!.name} in ${namespace ?? 'all namespaces'}${groupSuffix} (${kind} ${name})`
      }),
  )
}

/** Returns the bindings to delete and to apply, and the user's resulting access. */
export function planAccess(request: UserRequest, objects: readonly ClusterObject[], now: number) {
  const { user, namespace, revoke } = request
  const { deleted, applied } = bindingChanges(request, objects)
  const valid = validCertificates(request, objects, now)
  const isReplaced = (object: ClusterObject) =>
    applied.some(
      ({ kind, metadata }) =>
        kind === object.kind &&
        metadata.name === object.metadata.name &&
        metadata.namespace === object.metadata.namespace,
    )
  const isInScope = ({ metadata }: ClusterObject) =>
    !revoke || namespace === null || (metadata.namespace ?? namespace) === namespace
  const kept = objects.filter(
    (object) => !deleted.includes(object) && !isReplaced(object) && isInScope(object),
  )
  return {
    deleted: deleted.map(({ kind, metadata }) => ({
      apiVersion: `${rbac}/v1`,
      kind,
      metadata: { name: metadata.name, namespace: metadata.namespace },
    })),
    applied,
    access: accessLines(
      user,
      [...request.groups, ...valid.flatMap(({ groups }) => groups)],
      [...applied, ...kept],
    ),
    valid_until:
      valid
        .map(({ expires }) => expires)
        .sort()
        .at(-1) ?? null,
  }
}
