import { isDeepStrictEqual } from 'node:util'
import { encodeSecret, type KubeObject } from './manifest.js'

const lastAppliedKey = 'kubectl.kubernetes.io/last-applied-configuration'

/** List comparison mode. With `exact`, list items must not have extra fields, because a patch may replace the whole list. */
type ListMatching = 'exact' | 'partial'

/** Whether every field of `wanted` has the same value in `live`. A null field equals a missing one. */
export function covers(wanted: KubeObject, live: KubeObject, lists: ListMatching = 'partial'): boolean {
  const { apiVersion: _version, ...rest } = encodeSecret(wanted)
  const { namespace: _namespace, creationTimestamp: _created, annotations, ...metadata } = wanted.metadata
  return (
    isSubset({ ...rest, metadata }, live, lists) &&
    (annotations === undefined || isSubset(annotations, live.metadata.annotations ?? {}, lists))
  )
}

function isSubset(wanted: unknown, live: unknown, lists: ListMatching): boolean {
  if (typeof wanted !== 'object' || wanted === null) return wanted === (live ?? null)
  if (typeof live !== 'object' || live === null) return false
  if (!Array.isArray(wanted))
    return Object.entries(wanted).every(([key, value]) =>
      isSubset(value, (live as Record<string, unknown>)[key], lists),
    )
  if (lists === 'exact') return isDeepStrictEqual(wanted, live)
  return (
    Array.isArray(live) &&
    wanted.length === live.length &&
    wanted.every((one, at) => isSubset(one, live[at], lists))
  )
}

export function lastApplied(live: KubeObject): KubeObject | undefined {
  try {
    const last = JSON.parse(live.metadata.annotations?.[lastAppliedKey] ?? '') as KubeObject
    return last.metadata ? last : undefined
  } catch {
    return undefined
  }
}

/** Whether `wanted` equals the last applied configuration, and none of its fields has changed since. */
export function isApplied(wanted: KubeObject, live: KubeObject): boolean {
  const last = lastApplied(live)
  return (
    last !== undefined && covers(wanted, live) && covers(last, wanted) && covers(wanted, encodeSecret(last))
  )
}

/** Sets the Secret keys last applied as `stringData` to null unless still wanted. Otherwise `kubectl apply` would keep them. */
export function withRemovedSecretKeys(wanted: KubeObject, live: KubeObject): KubeObject {
  const keys = wanted.kind === 'Secret' ? Object.keys(lastApplied(live)?.stringData ?? {}) : []
  if (keys.length === 0) return wanted
  return {
    ...wanted,
    data: { ...Object.fromEntries(keys.map((key) => [key, null])), ...(wanted.data as object) },
  }
}

const serverManagedFields = ['creationTimestamp', 'generation', 'managedFields', 'resourceVersion', 'uid']

/** Returns the object without its status and without the metadata that the API server and kubectl maintain. */
export function contentOf({ status: _status, ...object }: KubeObject): KubeObject {
  const { [lastAppliedKey]: _last, ...annotations } = object.metadata.annotations ?? {}
  const kept = Object.entries(object.metadata).filter(([key]) => !serverManagedFields.includes(key))
  const metadata = {
    ...Object.fromEntries(kept),
    name: object.metadata.name,
    annotations: Object.keys(annotations).length > 0 ? annotations : undefined,
  }
  return { ...object, metadata }
}

/** Whether writing `wanted` changed nothing. The status is compared only if `wanted` sets it, as controllers keep updating it. */
export function isUnchanged(wanted: KubeObject, before: KubeObject, after: KubeObject): boolean {
  const hasStatus = Object.keys(wanted.status ?? {}).length > 0
  const comparableParts = (object: KubeObject) => [
    contentOf(object),
    lastApplied(object),
    hasStatus && object.status,
  ]
  return isDeepStrictEqual(comparableParts(before), comparableParts(after))
}
