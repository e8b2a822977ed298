import { nameList } from 'tsplay/kit'

export const hiddenFields = nameList
  .default([])
  .describe(
    'Fields to omit from the result, such as `data`, `spec.containers[0].env` or `metadata.annotations[a.b/c]`.',
  )

/** Returns a copy of the object without the given fields. */
export function hideFields<T>(object: T, fields: readonly string[]): T {
  const paths = fields.map((field) =>
    [...field.matchAll(/\[([^\]]*)\]|([^.[\]]+)/g)].map(([, quoted, plain]) => quoted ?? plain!),
  )
  return without(object, paths) as T
}

function without(value: unknown, paths: readonly (readonly string[])[]): unknown {
  if (paths.length === 0 || typeof value !== 'object' || value === null) return value
  const kept = Object.entries(value).flatMap(([key, inner]) => {
    const subpaths = paths.filter(([first]) => first === key).map((path) => path.slice(1))
    return subpaths.some((path) => path.length === 0) ? [] : [[key, without(inner, subpaths)] as const]
  })
  return Array.isArray(value) ? kept.map(([, inner]) => inner) : Object.fromEntries(kept)
}
