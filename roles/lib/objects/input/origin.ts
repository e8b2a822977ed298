import { posix } from 'node:path'

/** The origin of the objects that are written in the inventory. */
export const inlineOrigin = 'cluster_manifests'

/** Names a path or a URL for the plan and the record. It leaves out the parts of a URL that may be secret. */
export function originOf(given: string): string {
  if (!/^https?:\/\//.test(given) || !URL.canParse(given))
    return posix.normalize(given).replace(/(?<=.)\/$/, '')
  const { host, pathname } = new URL(given)
  return `${host}${pathname.replace(/(?=[\w-]*\d)(?:\w{20,}|[\w-]{32,})/g, '_')}`
}
