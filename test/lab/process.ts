import { readdirSync, readFileSync } from 'node:fs'

/** Identifies a process despite PID reuse: PID, start time in clock ticks since boot, and boot ID. */
export interface ProcessRef {
  pid: number
  start: string
  boot: string
}

/** Parses the state letter and start time from a /proc/PID/stat line (proc(5), fields 3 and 22). */
export const parseStat = (stat: string): { state: string; start: string } | undefined => {
  // The command name may contain spaces and parentheses, so count the fields from the last parenthesis.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ')
  const [state, start] = [fields[0], fields[19]]
  return state && start && /^\d+$/.test(start) ? { state, start } : undefined
}

const read = (path: string): string | undefined => {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return undefined // the process has exited
  }
}

const bootId = (): string => (read('/proc/sys/kernel/random/boot_id') ?? '').trim()

/** Returns a reference to a running process, or undefined if it has exited or is a zombie. */
export const refOf = (pid: number): ProcessRef | undefined => {
  const stat = parseStat(read(`/proc/${pid}/stat`) ?? '')
  return stat && stat.state !== 'Z' ? { pid, start: stat.start, boot: bootId() } : undefined
}

/** True if the referenced process is still running. */
export const isAlive = (ref: ProcessRef | undefined): boolean => {
  const now = ref && refOf(ref.pid)
  return now !== undefined && now.start === ref?.start && now.boot === ref.boot
}

/** Kills the referenced process if it is still running. */
export const killRef = (ref: ProcessRef | undefined): void => {
  if (ref && isAlive(ref)) kill(ref.pid)
}

const kill = (pid: number): void => {
  try {
    process.kill(pid, 'SIGKILL')
  } catch {
    // The process has already exited.
  }
}

/** True if the contents of /proc/PID/cgroup place the process in the host's cgroup or its systemd scope. */
export const inCgroupOf = (machine: string, cgroup: string): boolean =>
  cgroup.split('\n').some((line) => {
    const names = line.slice(line.lastIndexOf(':') + 1).split('/')
    return names.includes(machine) || names.includes(`${machine}.scope`)
  })

/**
 * Returns the PIDs of all processes of a host, including systemd-nspawn. They are found by cgroup, because killing only
 * systemd-nspawn leaves the host's init running under a new parent. No other process is in that cgroup.
 */
export const processesOf = (machine: string): number[] =>
  readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name) && inCgroupOf(machine, read(`/proc/${name}/cgroup`) ?? ''))
    .map(Number)
    .filter((pid) => refOf(pid) !== undefined)

/** Kills all processes of a host and returns their number. */
export const killProcessesOf = (machine: string): number => {
  const pids = processesOf(machine)
  for (const pid of pids) kill(pid)
  return pids.length
}
