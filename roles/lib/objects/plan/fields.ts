import { sha256 } from 'tsplay/kit'
import { lastApplied } from '../../kubernetes/compare.js'
import { encodeSecret, type KubeObject } from '../../kubernetes/manifest.js'
import { archiveDigest } from '../chart/archive.js'
import { objectsOf, type Request } from '../input/request.js'
import type { IgnoredField } from '../input/source.js'
import { chartSpec, isHelmChart, kindOf } from '../kinds.js'
import type { Cluster } from '../state/cluster.js'

/*
 * An ignored field is written with its live value. Leaving it out would make kubectl remove it.
 */

type Path = readonly string[]

/** The key of an item in a list is its name, or else its position. */
const childrenOf = (data: unknown): [string, unknown][] =>
  Array.isArray(data)
    ? data.map((item, at) => [String(Object(item).name ?? at), item])
    : Object.entries(typeof data === 'object' ? (data ?? {}) : {})

const read = (data: unknown, path: Path): unknown =>
  path.reduce((inner, key) => childrenOf(inner).find(([each]) => each === key)?.[1], data)

/** Returns a copy with another value. undefined removes the field. */
function replace<T>(data: T, [key, ...rest]: Path, value: unknown): T {
  if (key === undefined) return value as T
  if (typeof data !== 'object' || data === null) return data
  const children = childrenOf(Array.isArray(data) ? data : { [key]: undefined, ...data })
    .map(([each, child]) => [each, each === key ? replace(child, rest, value) : child])
    .filter(([, child]) => child !== undefined)
  return Array.isArray(data) ? (children.map(([, child]) => child) as T) : Object.fromEntries(children)
}

const expand = (data: unknown, [key, ...rest]: Path): Path[] =>
  key === undefined
    ? [[]]
    : childrenOf(data)
        .filter(([each], at) => key === '*' || key === each || (Array.isArray(data) && key === `${at}`))
        .flatMap(([each, child]) => expand(child, rest).map((path) => [each, ...path]))

/** Finds a field such as `webhooks.*.rules` or `metadata.labels[example.com/a]`. */
const pathsOf = (object: unknown, field: string): Path[] =>
  field === ''
    ? []
    : expand(
        object,
        [...field.matchAll(/\[["']?(.*?)["']?\]|[^.[]+/g)].map(([word, key]) => key ?? word),
      )

function matchesOf(
  object: KubeObject,
  { field, kind = object.kind, name = object.metadata.name }: IgnoredField,
): Path[] {
  if (kind !== object.kind || name !== object.metadata.name) return []
  return pathsOf(encodeSecret(object), field.replace(/^stringData\b/, 'data')).filter(
    ({ length }) => length > 0,
  )
}

/** Returns a function that lists the fields of an object that its source ignores. */
export function ignoredPaths({ sources }: Request, cluster: Cluster): (object: KubeObject) => Path[] {
  const rules = new Map(
    sources.flatMap((source) =>
      (source.ignore_fields ? objectsOf(source) : []).map((object) => [
        cluster.idOf(object),
        source.ignore_fields,
      ]),
    ),
  )
  return (object) => rules.get(cluster.idOf(object))?.flatMap((rule) => matchesOf(object, rule)) ?? []
}

/** Returns the ignored fields that no object of their manifest sets. */
export const unusedFields = ({ sources }: Request): { origin: string; field: string }[] =>
  sources.flatMap(({ origin = '', ignore_fields = [] }) =>
    ignore_fields
      .filter(
        (rule) =>
          !sources.some(
            (each) =>
              each.origin === origin && each.objects.some((object) => matchesOf(object, rule).length > 0),
          ),
      )
      .map(({ field }) => ({ origin, field })),
  )

const bundleFields: Readonly<Record<string, string>> = {
  'apiextensions.k8s.io/CustomResourceDefinition': 'spec.conversion.webhook.clientConfig.caBundle',
  'apiregistration.k8s.io/APIService': 'spec.caBundle',
  'admissionregistration.k8s.io/MutatingWebhookConfiguration': 'webhooks.*.clientConfig.caBundle',
  'admissionregistration.k8s.io/ValidatingWebhookConfiguration': 'webhooks.*.clientConfig.caBundle',
}

const bundlePaths = (object: KubeObject): Path[] => pathsOf(object, bundleFields[kindOf(object)] ?? '')
const bundleKey = (object: KubeObject, path: Path): string =>
  sha256(`${path} ${read(object, path)}`).slice(0, 8)
const bundleKeys = (object: KubeObject): string =>
  bundlePaths(object)
    .map((path) => bundleKey(object, path))
    .join(' ')

/** Has digests of the file's own CAs, because kubectl's annotation gets the injected ones. */
const bundleAnnotation = 'tsplay.dev/ca-bundles'

const annotate = (object: KubeObject, more: Readonly<Record<string, string>>): KubeObject =>
  Object.keys(more).length === 0
    ? object
    : {
        ...object,
        metadata: { ...object.metadata, annotations: { ...object.metadata.annotations, ...more } },
      }

function samePackage(object: KubeObject, live: KubeObject): Path[] {
  const wanted = chartSpec(object).chartContent
  const stored = chartSpec(live).chartContent
  return isHelmChart(object) && wanted && stored && archiveDigest(wanted) === archiveDigest(stored)
    ? [['spec', 'chartContent']]
    : []
}

/** A controller writes the rules of an aggregated ClusterRole. */
const aggregatedRules = (object: KubeObject): Path[] =>
  object.kind === 'ClusterRole' && 'aggregationRule' in object && 'rules' in object ? [['rules']] : []

/** Returns the object to write, and the live object as if the ignored and injected values had been applied. */
export function withLiveFields(
  given: KubeObject,
  live: KubeObject | undefined,
  ignored: readonly Path[] = [],
): { object: KubeObject; live: KubeObject | undefined } {
  const keys = bundleKeys(given)
  const marks = keys ? { [bundleAnnotation]: keys } : {}
  if (!live) return { object: annotate(given, marks), live }
  const others = [...ignored, ...samePackage(given, live), ...aggregatedRules(given)]
  if (!keys && others.length === 0) return { object: given, live }
  const last = lastApplied(live)
  const former = live.metadata.annotations?.[bundleAnnotation] ?? (last && bundleKeys(last))
  const injected = bundlePaths(given).filter(
    (path) => read(live, path) && (former?.includes(bundleKey(given, path)) ?? true),
  )
  const adjust = (object: KubeObject): KubeObject =>
    [...others, ...injected].reduce((all, path) => replace(all, path, read(live, path)), object)
  const assumed = former === keys ? marks : {}
  const applied = last && {
    'kubectl.kubernetes.io/last-applied-configuration': JSON.stringify(annotate(adjust(last), assumed)),
  }
  return {
    object: annotate(adjust(encodeSecret(given)), marks),
    live: annotate(live, { ...assumed, ...applied }),
  }
}
