interface Fields {
  readonly [key: string]: Fields
}

export interface AddonObject {
  readonly kind: string
  readonly metadata: {
    readonly name: string
    readonly managedFields?: readonly { readonly manager: string; readonly fieldsV1?: Fields }[]
  }
}

/** Converts a key of `fieldsV1`: `f:` precedes a field, `k:` the keys of a list item, and `v:` or `i:` its value or index. */
function segmentOf(key: string): string {
  const text = key.slice(2)
  if (key.startsWith('f:')) return `.${text}`
  return `[${key.startsWith('k:') ? Object.values(JSON.parse(text)).join('/') : text}]`
}

function pathsOf(fields: Fields, path = ''): string[] {
  // The key `.` means that the manager has added the whole value.
  if (Object.keys(fields).length === 0 || ('.' in fields && path.endsWith(']'))) return [path.slice(1)]
  return Object.entries(fields).flatMap(([key, inner]) =>
    key === '.' ? [] : pathsOf(inner, path + segmentOf(key)),
  )
}

/** kubeadm keeps the replicas. The rest is bookkeeping. */
const harmless =
  /^(status|spec\.replicas$|$)|annotations(\.((kubectl|deployment)\.kubernetes\.io|tsplay\.dev|deprecated\.daemonset)|$)/

/** Returns the fields that a program other than kubeadm has set. The API does not record deleted fields. */
export function editsOf({ metadata: { managedFields = [] } }: AddonObject): string[] {
  const paths = managedFields
    .filter(({ manager }) => manager !== 'kubeadm')
    .flatMap(({ fieldsV1 = {} }) => pathsOf(fieldsV1))
    .filter((path) => !harmless.test(path))
  return [...new Set(paths)].map((path) => path.replace('spec.template.spec.', ''))
}
