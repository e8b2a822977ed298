import { isMapping } from 'tsplay/kit'
import type { Settings } from '../../cluster/types.js'

/** Compares two values deeply. A number equals its string form, because inventories write flag values either way. */
export function isSame(a: unknown, b: unknown): boolean {
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((each, at) => isSame(each, b[at]))
  if (isMapping(a) && isMapping(b)) return Object.keys({ ...a, ...b }).every((key) => isSame(a[key], b[key]))
  return typeof (a ?? '') !== 'object' && typeof (b ?? '') !== 'object' && String(a ?? '') === String(b ?? '')
}

/** The keys of lists that `without` compares as sets: the base may have extra items. */
const extensibleLists = ['certSANs', 'extraVolumes', 'extraEnvs', 'kubeadm_patches']

/** Returns the parts of `settings` that are missing or different in `base`. */
export function without(settings: Settings, base: unknown): Settings {
  const others = isMapping(base) ? base : {}
  const kept = Object.entries(settings).flatMap(([key, value]) => {
    const other = others[key]
    if (isMapping(value)) {
      const rest = without(value, other)
      return isEmpty(rest) ? [] : [[key, rest]]
    }
    const isCovered =
      Array.isArray(value) && extensibleLists.includes(key)
        ? value.every((item) => [other].flat().some((each) => isSame(item, each)))
        : isSame(value, other)
    return isCovered || value === undefined ? [] : [[key, value]]
  })
  return Object.fromEntries(kept)
}

export const isEmpty = (settings: Settings): boolean => Object.keys(settings).length === 0

export const omit = <T>(settings: Readonly<Record<string, T>>, keys: readonly string[]): Record<string, T> =>
  Object.fromEntries(Object.entries(settings).filter(([key]) => !keys.includes(key)))

/** The keys by which a strategic merge patch identifies the items of a list in a pod. */
const mergeKeys: Readonly<Record<string, string>> = {
  ...{ containers: 'name', initContainers: 'name', volumes: 'name', env: 'name' },
  ...{ volumeMounts: 'mountPath', ports: 'containerPort', hostAliases: 'ip' },
}

function listPatch(items: readonly Settings[], base: readonly Settings[], key: string): Settings[] {
  const findByKey = (list: readonly Settings[], item: Settings) =>
    list.find((each) => each[key] === item[key])
  const changed = items.filter((item) => !isSame(item, findByKey(base, item)))
  return [
    ...changed.map((item) => ({ [key]: item[key], ...mergePatch(item, findByKey(base, item) ?? {}) })),
    ...base.filter((item) => !findByKey(items, item)).map((item) => ({ [key]: item[key], $patch: 'delete' })),
  ]
}

/** Returns the strategic merge patch that turns `base` into `pod`. */
export function mergePatch(pod: Settings, base: Settings): Settings {
  const changes = Object.keys({ ...pod, ...base }).flatMap((key) => {
    const [value, old] = [pod[key], base[key]]
    if (isSame(value, old)) return []
    if (isMapping(value) && isMapping(old)) {
      const patch = mergePatch(value, old)
      return isEmpty(patch) ? [] : [[key, patch]]
    }
    if (!Array.isArray(value) || !Array.isArray(old) || !mergeKeys[key]) return [[key, value ?? null]]
    const patch = listPatch(value, old, mergeKeys[key])
    return patch.length === 0 ? [] : [[key, patch]]
  })
  return Object.fromEntries(changes)
}
