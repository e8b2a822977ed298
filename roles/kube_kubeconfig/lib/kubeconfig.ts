/** An entry of a list in a kubeconfig: `{ name, cluster | user | context }`. */
export interface NamedEntry {
  readonly name: string
  readonly [field: string]: unknown
}

export interface Kubeconfig {
  readonly 'current-context'?: string | undefined
  readonly clusters?: readonly NamedEntry[] | null | undefined
  readonly users?: readonly NamedEntry[] | null | undefined
  readonly contexts?: readonly NamedEntry[] | null | undefined
  readonly [field: string]: unknown
}

export interface ClusterAccess {
  /** The name of the cluster, its user and its context. */
  readonly name: string
  /** The URL of its API. */
  readonly server: string
  /** The kubeconfig that k3s writes on a server. */
  readonly admin: Kubeconfig
  /** If set, this person's user and context are added instead of the administrator's. */
  readonly person?: {
    readonly name: string
    readonly namespace: string | null
    readonly credentials: object
  } | null
  /** Whether to switch to the new context. A kubeconfig without `current-context` is always switched. */
  readonly use: boolean
}

/** Adds or updates an entry. An existing entry keeps its position and any fields that the new one does not set. */
function withEntry(list: readonly NamedEntry[] | null | undefined, entry: NamedEntry): NamedEntry[] {
  const all = list ?? []
  if (!all.some(({ name }) => name === entry.name)) return [...all, entry]
  return all.map((other) => (other.name === entry.name ? { ...other, ...entry } : other))
}

/** Adds the cluster to a kubeconfig, preserving all other content. */
export function addCluster(existing: Kubeconfig, access: ClusterAccess): Kubeconfig {
  const { server, admin, person, use } = access
  const name = person?.name ?? access.name
  const cluster = { ...(admin.clusters?.[0]?.cluster as object | undefined), server }
  // Preserve the namespace that the user has set on an existing context.
  const context = {
    ...(existing.contexts?.find((entry) => entry.name === name)?.context as object | undefined),
    ...{ cluster: access.name, user: name },
    ...(person?.namespace && { namespace: person.namespace }),
  }
  return {
    apiVersion: 'v1',
    kind: 'Config',
    preferences: {},
    'current-context': name,
    ...existing,
    ...(use && { 'current-context': name }),
    clusters: withEntry(existing.clusters, { name: access.name, cluster }),
    users: withEntry(existing.users, { name, user: person ? person.credentials : admin.users?.[0]?.user }),
    contexts: withEntry(existing.contexts, { name, context }),
  }
}
