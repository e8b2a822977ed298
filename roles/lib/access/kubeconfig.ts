import { X509Certificate } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { optionText } from 'tsplay/kit'
import { type Identity, isSameCluster, readIdentity } from '../cluster/identity.js'
import { serverName, withAddress } from './address.js'

type Fields = Readonly<Record<string, unknown>>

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
  /** The user's own URL for it, or `default` to drop an earlier one. */
  readonly via?: string | null | undefined
  /** Whether the certificate of the server may lack its address. */
  readonly substitute?: boolean
  /** The kubeconfig of a server. */
  readonly admin: Kubeconfig
  /** The text of the server's `formerCasFile`. */
  readonly formerCas?: string | undefined
  /** The digest of the inventory. */
  readonly inventory: string
  /** If set, this person's user and context are added instead of the administrator's. `name` is USER@CLUSTER. */
  readonly person?: {
    readonly name: string
    readonly namespace: string | null
    readonly credentials: object
  } | null
  /** Whether to switch to the new context. A kubeconfig without `current-context` is always switched. */
  readonly use: boolean
  /** Whether to replace the entries with this name, whoever wrote them. */
  readonly replace?: boolean | undefined
}

/** The extension of a cluster's entry that names the inventory that wrote it. With the user's own URL, `endpoint` has that of the cluster. */
const clusterExtension = 'tsplay.dev/cluster'
/** The extension of a person's entry. */
export const userExtension = 'tsplay.dev/user'
/** The administrators of k3s and kubeadm. */
const administrators = /^CN=(system:admin|kubernetes-admin)$/m

type Kind = 'cluster' | 'user' | 'context'

/** Returns the fields of the entry with this name, or undefined if there is none. */
function fieldsOf(config: Kubeconfig, kind: Kind, name: string): Fields | undefined {
  const entry = config[`${kind}s`]?.find((each) => each.name === name)
  return entry && { ...(entry[kind] as Fields | undefined) }
}

const firstOf = (config: Kubeconfig, kind: Kind): Fields => ({
  ...(config[`${kind}s`]?.[0]?.[kind] as Fields),
})

const inlineFields = {
  cluster: ['certificate-authority-data'],
  user: ['client-certificate-data', 'client-key-data'],
}

/** Returns the fields that are copied from a server. Others, such as `exec`, would run programs or read files on the controller. */
function inlineDataOf(admin: Kubeconfig, kind: 'cluster' | 'user'): Fields {
  const fields = firstOf(admin, kind)
  const missing = inlineFields[kind].find((name) => typeof fields[name] !== 'string')
  if (missing !== undefined)
    throw new Error(
      `the kubeconfig of the server has no ${missing}: embed it there, with --embed-certs of kubectl config`,
    )
  return Object.fromEntries(inlineFields[kind].map((name) => [name, fields[name]]))
}

const decode = (data: unknown): string => Buffer.from(String(data ?? ''), 'base64').toString()
const extensionsOf = (fields: Fields | undefined): readonly NamedEntry[] =>
  Array.isArray(fields?.extensions) ? fields.extensions : []
const extensionOf = (fields: Fields | undefined, name: string) =>
  extensionsOf(fields).find((each) => each?.name === name)?.extension as Fields | undefined

/** Returns the identity of the first cluster of a kubeconfig. */
export const identityOf = (config: Kubeconfig, formerCas?: string): Identity | null =>
  readIdentity(decode(firstOf(config, 'cluster')['certificate-authority-data']), formerCas)

function hasCaOf(cluster: Fields | undefined, identity: Identity | null): boolean {
  const found = readIdentity(decode(cluster?.['certificate-authority-data']), undefined)
  return found !== null && identity !== null && isSameCluster(found, identity)
}

/** Whether a user's entry has the certificate of a distribution's administrator. */
export function isAdministrator(user: Fields): boolean {
  try {
    return administrators.test(new X509Certificate(decode(user['client-certificate-data'])).subject)
  } catch {
    return false
  }
}

/** Whether `name` is `base`, or `base` with the suffix that a cluster gets if its name is taken. */
export const isNameOf = (name: unknown, base: string): name is string =>
  typeof name === 'string' && name.startsWith(base) && /^(-[0-9a-f]{8})?$/.test(name.slice(base.length))

const userNameOf = ({ name: base, person }: ClusterAccess, name: string): string =>
  person ? person.name + name.slice(base.length) : name

/**
 * Returns whose the entries with this name are. `rebuilt`: tsplay wrote them for the same inventory and address, where a cluster
 * with another CA now answers.
 */
function ownerOf(
  config: Kubeconfig,
  access: ClusterAccess,
  name: string,
): 'none' | 'this' | 'rebuilt' | 'other' {
  const userName = userNameOf(access, name)
  const cluster = fieldsOf(config, 'cluster', name)
  const user = fieldsOf(config, 'user', userName)
  const context = fieldsOf(config, 'context', userName)
  if (context && (context.cluster !== name || context.user !== userName)) return 'other'
  // `kubectl config delete-cluster` leaves the user and the context.
  if (!cluster) return !user || isDeepStrictEqual(user, inlineDataOf(access.admin, 'user')) ? 'none' : 'other'
  if (user && !(access.person ? extensionOf(user, userExtension) : isAdministrator(user))) return 'other'
  if (hasCaOf(cluster, identityOf(access.admin, access.formerCas))) return 'this'
  const { inventory, endpoint = cluster.server } = extensionOf(cluster, clusterExtension) ?? {}
  const isRebuilt = endpoint === access.server && inventory === access.inventory
  return isRebuilt ? 'rebuilt' : 'other'
}

/** Chooses the name of the cluster's entries: the one that it has, its own, or its own with the start of its CA's digest. */
function chooseName(config: Kubeconfig, access: ClusterAccess): string {
  if (access.replace) return access.name
  const used = (config.clusters ?? []).map(({ name }) => name).filter((name) => isNameOf(name, access.name))
  const suffixed = `${access.name}-${identityOf(access.admin)?.ca.slice(0, 8)}`
  const isUsable = (name: string) => ownerOf(config, access, name) !== 'other'
  const name = [...used.sort(), access.name, suffixed].find(isUsable)
  if (name !== undefined) return name
  throw new Error(`the names ${access.name} and ${suffixed} are taken: set another cluster_context`)
}

/** Adds or updates an entry. An existing entry keeps its position. */
function withEntry(list: readonly NamedEntry[] | null | undefined, entry: NamedEntry): NamedEntry[] {
  const all = list ?? []
  if (!all.some(({ name }) => name === entry.name)) return [...all, entry]
  return all.map((other) => (other.name === entry.name ? { ...other, ...entry } : other))
}

export interface Addition {
  readonly kubeconfig: Kubeconfig
  /** The name of the context. */
  readonly context: string
  /** Whether the entry has the user's own URL. */
  readonly via?: true
  /** What the user must know about the name, or null. */
  readonly warning: string | null
}

/** Adds the cluster to a kubeconfig. Entries of other clusters and of the user stay. @throws if no name is free, or the server's data is not inline */
export function addCluster(existing: Kubeconfig, access: ClusterAccess): Addition {
  const { server, admin, person, use } = access
  const name = chooseName(existing, access)
  const userName = userNameOf(access, name)
  const owner = ownerOf(existing, access, name)
  // Keep the fields that the user has added to this cluster's entries, such as proxy-url and namespace.
  const kept = (kind: Kind, entry: string) =>
    owner === 'other' ? undefined : fieldsOf(existing, kind, entry)
  const entry = {
    ...(access.substitute && { 'tls-server-name': serverName }),
    ...kept('cluster', name),
    ...inlineDataOf(admin, 'cluster'),
  }
  const hadOwn = extensionOf(entry, clusterExtension)?.endpoint !== undefined
  const { cluster, isOwn } = withAddress(entry, server, access.via, hadOwn)
  const extension = {
    name: clusterExtension,
    extension: { inventory: access.inventory, ...(isOwn && { endpoint: server }) },
  }
  const marked =
    isOwn === hadOwn && isDeepStrictEqual(cluster, kept('cluster', name))
      ? cluster
      : { ...cluster, extensions: withEntry(extensionsOf(cluster), extension) }
  const user = { ...kept('user', userName), ...(person?.credentials ?? inlineDataOf(admin, 'user')) }
  const context = {
    ...kept('context', userName),
    ...{ cluster: name, user: userName },
    ...(person?.namespace && { namespace: person.namespace }),
  }
  const kubeconfig = {
    ...{ apiVersion: 'v1', kind: 'Config', preferences: {}, 'current-context': userName },
    ...existing,
    ...(use && { 'current-context': userName }),
    clusters: withEntry(existing.clusters, { name, cluster: marked }),
    users: withEntry(existing.users, { name: userName, user }),
    contexts: withEntry(existing.contexts, { name: userName, context }),
  }
  const warning =
    owner === 'rebuilt'
      ? `the cluster was built again, so the context ${userName} has a new CA. The former file is kept next to the kubeconfig`
      : owner === 'none' && name !== access.name
        ? `other entries in the kubeconfig have the name ${access.name}, so the context of this cluster is ${userName}. If they are of a deleted cluster, add ${optionText('replace_context')}`
        : null
  return { kubeconfig, context: userName, warning, ...(isOwn && { via: true }) }
}

/** Returns the kubeconfig without the administrator's entries of a cluster, or null if it has none. */
export function removeCluster(
  existing: Kubeconfig,
  cluster: { readonly name: string; readonly identity: Identity | null; readonly inventory: string },
): Kubeconfig | null {
  const names = (existing.clusters ?? [])
    .map(({ name }) => name)
    .filter((name) => {
      const fields = fieldsOf(existing, 'cluster', name)
      // Without a running server, the CA is unknown.
      const isOurs = cluster.identity
        ? hasCaOf(fields, cluster.identity)
        : extensionOf(fields, clusterExtension)?.inventory === cluster.inventory
      return isNameOf(name, cluster.name) && isOurs
    })
  if (names.length === 0) return null
  const isOurContext = (name: string) =>
    names.includes(name) && fieldsOf(existing, 'context', name)?.cluster === name
  const isOurUser = (name: string) =>
    names.includes(name) && isAdministrator(fieldsOf(existing, 'user', name)!)
  return {
    ...existing,
    ...(isOurContext(existing['current-context'] ?? '') && { 'current-context': '' }),
    clusters: existing.clusters!.filter(({ name }) => !names.includes(name)),
    users: (existing.users ?? []).filter(({ name }) => !isOurUser(name)),
    contexts: (existing.contexts ?? []).filter(({ name }) => !isOurContext(name)),
  }
}
