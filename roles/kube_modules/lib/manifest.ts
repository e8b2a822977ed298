import { isDeepStrictEqual } from 'node:util'

/** The part of an object of Kubernetes that every one has. */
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

/** How kubectl is asked for the kind: with its group and version where it has a group. */
export function resourceWord({ apiVersion, kind }: Pick<KubeObject, 'apiVersion' | 'kind'>): string {
  const [group, version] = apiVersion.split('/')
  return version === undefined ? kind : `${kind}.${version}.${group}`
}

/** A Secret as the server stores it: `stringData` becomes part of `data`. */
export function encodeSecret(wanted: KubeObject): KubeObject {
  if (wanted.kind !== 'Secret' || typeof wanted.stringData !== 'object' || wanted.stringData === null)
    return wanted
  const { stringData, data, ...rest } = wanted
  const encoded = Object.entries(stringData as Record<string, unknown>).map(([key, value]) => [
    key,
    // The API server rejects other types.
    typeof value === 'string' ? Buffer.from(value).toString('base64') : value,
  ])
  return {
    ...(rest as KubeObject),
    data: { ...(data as object | undefined), ...Object.fromEntries(encoded) },
  }
}

/** The object with a namespace. kubectl and the API server drop it for kinds that have none. */
export const inNamespace = (object: KubeObject, namespace: string): KubeObject => ({
  ...object,
  metadata: { ...object.metadata, namespace: object.metadata.namespace || namespace },
})

export const labelOf = ({ kind, metadata }: KubeObject): string =>
  `${kind} ${metadata.namespace === undefined ? '' : `${metadata.namespace}/`}${metadata.name || metadata.generateName}`

/** Whether `live` is the object that `wanted` names. */
export const isSameObject = (wanted: KubeObject, live: KubeObject): boolean =>
  wanted.metadata.name === live.metadata.name &&
  resourceWord(wanted).toLowerCase() === resourceWord(live).toLowerCase() &&
  [undefined, wanted.metadata.namespace].includes(live.metadata.namespace)

/** An object for a diff. For a Secret, it shows only whether the data differs from `before`. */
export function objectText(object: KubeObject, before: KubeObject = object): string {
  const data = isDeepStrictEqual(object.data, before.data) ? '(secret)' : '(secret, changed)'
  return `${JSON.stringify(object.kind === 'Secret' ? { ...object, data, stringData: undefined } : object, null, 2)}\n`
}

/** Masks the data of the Secrets among the objects. */
export function withoutSecretData(text: string, objects: readonly KubeObject[]): string {
  return objects
    .flatMap(({ kind, data }): unknown[] => (kind === 'Secret' ? Object.values(data ?? {}) : []))
    .filter((value): value is string => typeof value === 'string' && value.length >= 4)
    .reduce((masked, value) => masked.replaceAll(value, '(secret)'), text)
}

/** Whether the API server, or kubectl by its schema, refuses what an object says: it would do so each time. */
export const isInvalid = (stderr: string): boolean =>
  /\bis invalid: |\((Invalid|BadRequest)\)|error validating data|strict decoding error|cannot unmarshal/.test(
    stderr,
  )
