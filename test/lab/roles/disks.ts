import { join } from 'node:path'
import type { Lab } from '../lab.js'
import { run } from '../run.js'

/** The paths that change on their own: logs, the state of systemd, its timers and sudo, and the data of k3s and its pods. */
const volatilePaths =
  /^(var\/tmp\/systemd-private-|var\/lib\/apt\/daily_lock|(var\/(log|backups|lib\/(systemd|private|sudo|dbus|logrotate|rancher|kubelet|cni|containerd|docker))|run|tmp)(\/|$))/

/**
 * Returns the type, mode and ownership of every file that the hosts have written, keyed by `host path`. Size, mtime and ctime
 * are included too, except for directories, where they change with the contents.
 */
const snapshotDisks = async (lab: Lab, names: readonly string[]): Promise<Map<string, string>> => {
  const listed = await Promise.all(
    names.map(async (name) => {
      const upper = join(lab.dir, 'hosts', name, 'upper')
      const all = '%P\\t%y %m %U:%G'
      const formats = ['-type', 'd', '-printf', `${all}\\n`, '-o', '-printf', `${all} %s %T@ %C@\\n`]
      const { code, stdout, stderr } = await run('find', [upper, '-mindepth', '1', ...formats])
      if (code !== 0 && !/No such file/.test(stderr)) throw new Error(stderr)
      return stdout
        .split('\n')
        .filter((line) => line !== '' && !volatilePaths.test(line))
        .map((line) => [`${name} /${line.split('\t')[0]}`, line.split('\t')[1]!] as const)
    }),
  )
  return new Map(listed.flat())
}

/**
 * Takes a snapshot of the hosts' disks from the controller. The returned function lists the paths created, changed or deleted
 * since then, as `host path`, ignoring those that match `volatilePaths`.
 */
export const watchDisks = async (lab: Lab, names: readonly string[]): Promise<() => Promise<string[]>> => {
  const before = await snapshotDisks(lab, names)
  return async () => {
    const after = await snapshotDisks(lab, names)
    return [...new Set([...before.keys(), ...after.keys()])]
      .filter((path) => before.get(path) !== after.get(path))
      .sort()
  }
}
