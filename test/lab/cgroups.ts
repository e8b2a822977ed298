import { existsSync, mkdirSync, readdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { waitFor } from './run.js'

/** True if the controller runs systemd. Only systemd may create cgroups then, and systemd-nspawn requests them from it. */
export const systemdRunsController = (): boolean => existsSync('/run/systemd/system')

/** Returns the mount points of the cgroup v1 and v2 hierarchies listed in /proc/self/mountinfo. */
export const cgroupMounts = (mountinfo: string): string[] =>
  mountinfo
    .split('\n')
    .filter((line) => /^cgroup2? /.test(line.split(' - ')[1] ?? ''))
    .map((line) => line.split(' ')[4] ?? '')

const PARENT = 'tsplay-lab'

const hierarchies = (): string[] =>
  systemdRunsController() ? [] : cgroupMounts(readFileSync('/proc/self/mountinfo', 'utf8'))

/**
 * Creates the host's cgroup in every hierarchy and returns the paths. Otherwise, hosts on a controller without
 * systemd would share the root cgroup, and each would see the services of the others as its own.
 */
export const makeCgroups = (machine: string): string[] =>
  hierarchies().map((mount) => {
    const dir = join(mount, PARENT, machine)
    for (const each of [dirname(dir), dir]) {
      mkdirSync(each, { recursive: true })
      inheritCpuset(each)
    }
    setCgroupWeight(dirname(dir))
    return dir
  })

/**
 * Sets the CPU weight of the parent cgroup in proportion to its number of hosts. By default, a whole cgroup has the weight of
 * one process, which starves the hosts on a busy machine. `weights` lists the file, default and maximum for cgroup v1 and v2.
 */
export const setCgroupWeight = (parent: string): void => {
  const hosts = readdirSync(parent, { withFileTypes: true }).filter((entry) => entry.isDirectory()).length
  const weights = [
    ['cpu.shares', 1024, 262_144],
    ['cpu.weight', 100, 10_000],
  ] as const
  for (const [name, defaultWeight, maxWeight] of weights) {
    const file = join(parent, name)
    if (existsSync(file)) writeFileSync(file, `${Math.min(Math.max(hosts, 1) * defaultWeight, maxWeight)}`)
  }
}

/** A cgroup v1 cpuset rejects processes until its CPUs and memory nodes are set. */
const inheritCpuset = (dir: string): void => {
  for (const file of ['cpuset.cpus', 'cpuset.mems']) {
    if (existsSync(join(dir, 'cgroup.clone_children')) && existsSync(join(dir, file))) {
      writeFileSync(join(dir, file), readFileSync(join(dirname(dir), file), 'utf8'))
    }
  }
  if (existsSync(join(dir, 'cpuset.cpus')) && existsSync(join(dir, 'cgroup.clone_children'))) {
    writeFileSync(join(dir, 'cgroup.clone_children'), '1')
  }
}

/** Removes a host's cgroups once they are empty. Returns true on success. */
export const removeCgroups = async (machine: string): Promise<boolean> => {
  const removed = await Promise.all(hierarchies().map((mount) => removeGroup(join(mount, PARENT, machine))))
  for (const mount of hierarchies()) tryRemove(join(mount, PARENT)) // fails while it contains another host
  return removed.every(Boolean)
}

/** The timeout is generous because the last processes of a cgroup can be slow to exit on a busy machine. */
const removeGroup = (dir: string): Promise<boolean> =>
  waitFor(() => {
    removeDeepestFirst(dir)
    return !existsSync(dir)
  }, 60_000)

const removeDeepestFirst = (dir: string): void => {
  if (!existsSync(dir)) return
  for (const entry of readdirSync(dir, { withFileTypes: true })) {
    if (entry.isDirectory()) removeDeepestFirst(join(dir, entry.name))
  }
  tryRemove(dir)
}

const tryRemove = (dir: string): void => {
  try {
    rmdirSync(dir)
  } catch {
    // Already removed, or a process is still exiting. The caller retries.
  }
}
