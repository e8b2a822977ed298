import { randomUUID } from 'node:crypto'
import { type Kv, Unavailable } from '../store/kv.js'
import { type Store, update } from '../store/store.js'
import { type KubeObject, keyOf, nodes, prefixOf, type Resource, resourceOf, secrets } from './resources.js'
import { openSecret, sealSecret } from './secretCipher.js'

/** An error with the HTTP status and reason that Kubernetes would return. */
export class ApiError extends Error {
  constructor(
    readonly status: number,
    readonly reason: string,
    message: string,
  ) {
    super(message)
  }
}

export function notFound(resource: Resource, name: string): ApiError {
  const group = resource.apiVersion.includes('/') ? `.${resource.apiVersion.split('/')[0]}` : ''
  return new ApiError(404, 'NotFound', `${resource.plural}${group} "${name}" not found`)
}

/** Returns all objects of a resource in key order, each with its resourceVersion. */
export function listObjects(kv: Kv, resource: Resource, namespace?: string): KubeObject[] {
  const prefix = prefixOf(resource) + (namespace === undefined || !resource.namespaced ? '' : `${namespace}/`)
  return [...kv.data.keys()]
    .filter((key) => key.startsWith(prefix))
    .sort()
    .map((key) => readObject(kv, key))
}

/** Decodes a stored value, decrypting it if it is an encrypted Secret. @throws ApiError 500 if decryption fails */
function decodeObject(key: string, value: unknown): KubeObject {
  try {
    return openSecret(value) as KubeObject
  } catch (error) {
    throw new ApiError(
      500,
      'InternalError',
      `Internal error occurred: unable to transform key ${JSON.stringify(key)}: ${(error as Error).message}`,
    )
  }
}

/** Returns an object with its resourceVersion. Stored values are immutable, so a shallow copy suffices and keeps polling fast. */
function readObject(kv: Kv, key: string): KubeObject {
  const entry = kv.data.get(key)
  const object = decodeObject(key, entry?.value)
  return { ...object, metadata: { ...object.metadata, resourceVersion: String(entry?.mod ?? 0) } }
}

/** Returns an object, or undefined if it does not exist. */
export function getObject(
  kv: Kv,
  resource: Resource,
  namespace: string | undefined,
  name: string,
): KubeObject | undefined {
  const key = keyOf(resource, namespace, name)
  return kv.data.has(key) ? readObject(kv, key) : undefined
}

function toStoredObject(object: KubeObject): KubeObject {
  const { resourceVersion: _dropped, ...metadata } = object.metadata
  return { ...object, metadata }
}

const encodeObject = (resource: Resource, object: KubeObject): unknown =>
  resource === secrets ? sealSecret(object) : object

/** Stores a new object. @throws ApiError 409 if it already exists */
export async function createObject(
  store: Store,
  object: KubeObject,
  namespace?: string,
): Promise<KubeObject> {
  const resource = resourceOf(object.apiVersion, object.kind)
  const metadata = { ...object.metadata }
  if (resource.namespaced) metadata.namespace = namespace ?? metadata.namespace ?? 'default'
  if (metadata.name === undefined && metadata.generateName !== undefined)
    metadata.name = metadata.generateName + randomUUID().slice(0, 5)
  metadata.uid = randomUUID()
  metadata.creationTimestamp = new Date().toISOString().replace(/\.\d+Z$/, 'Z')
  const stored = toStoredObject({ ...object, metadata })
  if (resource.plural === 'pods') stored.status ??= { phase: 'Pending' }
  await update<unknown>(store, keyOf(resource, metadata.namespace, metadata.name), (old) => {
    if (old !== undefined)
      throw new ApiError(409, 'AlreadyExists', `${resource.plural} "${metadata.name}" already exists`)
    return encodeObject(resource, stored)
  })
  return stored
}

/** Updates an object. @throws ApiError 404 if it does not exist */
export async function changeObject(
  store: Store,
  resource: Resource,
  namespace: string | undefined,
  name: string,
  change: (object: KubeObject) => KubeObject,
): Promise<KubeObject> {
  let result: KubeObject | undefined
  const key = keyOf(resource, namespace, name)
  await update<unknown>(store, key, (old) => {
    if (old === undefined) throw notFound(resource, name)
    result = toStoredObject(change(decodeObject(key, old)))
    return encodeObject(resource, result)
  })
  if (result === undefined) throw new Unavailable('etcdserver: request timed out')
  return result
}

/** Returns the name of the Secret that stores the hash of a node's password. */
export function nodePasswordSecret(nodeName: string): string {
  return `${nodeName}.node-password.k3s`
}

/** Deletes an object, along with the password Secret of a Node or the contents of a Namespace. @throws ApiError 404 */
export async function deleteObject(
  store: Store,
  resource: Resource,
  namespace: string | undefined,
  name: string,
): Promise<KubeObject> {
  const kv = await store.read()
  const object = getObject(kv, resource, namespace, name)
  if (object === undefined) throw notFound(resource, name)
  const del = [keyOf(resource, namespace, name)]
  if (resource === nodes) del.push(keyOf(secrets, 'kube-system', nodePasswordSecret(name)))
  if (resource.plural === 'namespaces')
    del.push(
      ...[...kv.data.keys()].filter((key) => key.startsWith('/registry/') && key.includes(`/${name}/`)),
    )
  await store.txn({ del })
  return object
}

/** Applies an RFC 7386 merge patch, in which null deletes a key. */
export function mergePatch(target: unknown, patch: unknown): unknown {
  if (patch === null || typeof patch !== 'object' || Array.isArray(patch)) return patch
  const result: Record<string, unknown> =
    target !== null && typeof target === 'object' && !Array.isArray(target)
      ? { ...(target as Record<string, unknown>) }
      : {}
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) delete result[key]
    else result[key] = mergePatch(result[key], value)
  }
  return result
}
