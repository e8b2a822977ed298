import { isDeepStrictEqual } from 'node:util'

/** The fields common to all Kubernetes objects. */
export interface KubeObject {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata: {
    readonly name: string
    readonly namespace?: string | undefined
    readonly annotations?: Readonly<Record<string, string>> | undefined
    readonly [field: string]: unknown
  }
  readonly [field: string]: unknown
}

/** Returns the resource name for kubectl: `kind.version.group`, or just the kind for the core group. */
export function resourceWord({ apiVersion, kind }: Pick<KubeObject, 'apiVersion' | 'kind'>): string {
  const [group, version] = apiVersion.split('/')
  return version === undefined ? kind : `${kind}.${version}.${group}`
}

/** Merges a Secret's `stringData` into `data`, as the API server does. */
export function encodeSecret(wanted: KubeObject): KubeObject {
  if (wanted.kind !== 'Secret' || typeof wanted.stringData !== 'object' || wanted.stringData === null)
    return wanted
  const { stringData, data, ...rest } = wanted
  const encoded = Object.entries(stringData as Record<string, unknown>).map(([key, value]) => [
    key,
    // Other types are passed through for the API server to reject.
    typeof value === 'string' ? Buffer.from(value).toString('base64') : value,
  ])
  return {
    ...(rest as KubeObject),
    data: { ...(data as object | undefined), ...Object.fromEntries(encoded) },
  }
}

/** Sets the namespace if the object has none. kubectl and the API server ignore it for cluster-scoped kinds. */
export const inNamespace = (object: KubeObject, namespace: string): KubeObject => ({
  ...object,
  metadata: { ...object.metadata, namespace: object.metadata.namespace || namespace },
})

/** Returns only the fields that name an object. */
export const referenceTo = ({ apiVersion, kind, metadata: { name, namespace } }: KubeObject): KubeObject => ({
  apiVersion,
  kind,
  metadata: { name, ...(namespace !== undefined && { namespace }) },
})

export const labelOf = ({ kind, metadata }: KubeObject): string =>
  `${kind} ${metadata.namespace === undefined ? '' : `${metadata.namespace}/`}${metadata.name || metadata.generateName}`

/** Whether both objects have the same kind, name and namespace. */
export const isSameObject = (wanted: KubeObject, live: KubeObject): boolean =>
  wanted.metadata.name === live.metadata.name &&
  resourceWord(wanted).toLowerCase() === resourceWord(live).toLowerCase() &&
  [undefined, wanted.metadata.namespace].includes(live.metadata.namespace)

/** Represents an integer beyond 2^53 as a marked string, which `jsonOf` writes as a number. */
export const largeInteger = (value: bigint): string => `\uFDD0${value}`

export const jsonOf = (value: unknown, indent?: number): string =>
  JSON.stringify(value, null, indent).replace(/"\uFDD0(-?\d+)"/g, '$1')

/** Formats an object for a diff. Hides the data of a Secret, and shows only whether it differs from `before`. */
export function objectText(object: KubeObject, before: KubeObject = object): string {
  const data = isDeepStrictEqual(object.data, before.data) ? '(secret)' : '(secret, changed)'
  return `${jsonOf(object.kind === 'Secret' ? { ...object, data, stringData: undefined } : object, 2)}\n`
}

/** Masks the data values of any Secrets in `objects` wherever they appear in `text`. */
export function withoutSecretData(text: string, objects: readonly KubeObject[]): string {
  return objects
    .flatMap(({ kind, data }): unknown[] => (kind === 'Secret' ? Object.values(data ?? {}) : []))
    .filter((value): value is string => typeof value === 'string' && value.length >= 4)
    .reduce((masked, value) => masked.replaceAll(value, '(secret)'), text)
}

/** Whether the API server or kubectl's schema validation rejected the object itself, so that a retry cannot succeed. */
export const isInvalid = (stderr: string): boolean =>
  /\bis invalid: |\((Invalid|BadRequest)\)|error validating data|strict decoding error|cannot unmarshal/.test(
    stderr,
  )
