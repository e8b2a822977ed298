export interface Mount {
  readonly point: string
  readonly type: string
}

/** Parses a line of /proc/mounts, which writes a space as \040. */
export function readMount(line: string): Mount {
  const [, point = '', type = ''] = line.split(' ')
  return { point: point.replace(/\\([0-7]{3})/g, (_, code) => String.fromCharCode(parseInt(code, 8))), type }
}

const isBelow = (path: string, directory: string): boolean =>
  directory === '/' || `${path}/`.startsWith(`${directory}/`)

/** A later mount hides the earlier ones at and below its point. The root may be listed late. */
const mountOf = (path: string, mounts: readonly Mount[]): Mount | undefined =>
  mounts.findLast(({ point }) => point !== '/' && isBelow(path, point)) ??
  mounts.findLast(({ point }) => point === '/')

/** Whether deleting a directory deletes a path, if the deletion crosses no mount. Both must have no links. */
export const isDeletedWith = (path: string, directory: string, mounts: readonly Mount[]): boolean =>
  isBelow(path, directory) && mountOf(path, mounts) === mountOf(directory, mounts)

const networkTypes = /^(nfs|cifs|smb|ceph|fuse|9p|virtiofs|lustre|gfs|ocfs)/

/**
 * Whether a path is on a disk of the host itself. Any other mount may be shared or removable, whatever its type.
 * @param own directories of the system and of the datastore
 */
export function isOnOwnDisk(path: string, own: readonly string[], mounts: readonly Mount[]): boolean {
  const mount = mountOf(path, mounts)
  return (
    mount !== undefined &&
    !networkTypes.test(mount.type) &&
    own.some((each) => mountOf(each, mounts) === mount)
  )
}
