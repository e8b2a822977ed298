import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { connect } from 'node:net'
import { fileURLToPath } from 'node:url'
import { makeCgroups, removeCgroups, systemdRunsController } from './cgroups.js'
import { LabError } from './errors.js'
import { ensureHostKeys } from './keys.js'
import { mountDisk } from './kubelet.js'
import { currentMounts, mountOverlay, removeNspawnTraces, removeTree, unmountUnder } from './mounts.js'
import { addTap, removeLink } from './network.js'
import { nspawnCommand } from './nspawn.js'
import { hostFiles, labFiles } from './paths.js'
import { isAlive, killProcessesOf, killRef, processesOf, refOf } from './process.js'
import { commandEnv, waitFor } from './run.js'
import { seedHost } from './seed.js'
import { type HostRecord, type LabState, recordHost } from './state.js'
import { makeDisks } from './vm/disks.js'
import { qemuCommand } from './vm/qemu.js'

const SUPERVISOR = fileURLToPath(new URL('./supervise.sh', import.meta.url))
/** The boot timeout. It can be generous because a host that exits during boot is reported immediately. */
const BOOT_TIMEOUT_MS = 900_000
/** The timeout for killed processes to exit. They must be scheduled first, which can be slow on a busy machine. */
const STOP_TIMEOUT_MS = 60_000

/** True if the host is up, booting or rebooting. */
export const isRunning = (host: HostRecord): boolean => isAlive(host.supervisor)

/** Boots a stopped host, creating its file system if needed, and waits until it answers on port 22. */
export const bootHost = async (dir: string, state: LabState, host: HostRecord): Promise<void> => {
  if (isRunning(host)) return waitForSsh(dir, host)
  await stopHost(host) // kills processes orphaned by a killed supervisor
  recordHost(dir, { ...host, supervisor: undefined })
  await prepare(dir, state, host)
  await waitForSsh(dir, await start(dir, state, host))
}

const prepare = async (dir: string, state: LabState, host: HostRecord): Promise<void> => {
  const files = hostFiles(dir, host.name)
  if (host.vm && existsSync(files.seeded)) return
  for (const folder of [files.upper, files.work, files.merged]) mkdirSync(folder, { recursive: true })
  await ensureHostKeys(dir, host)
  if (currentMounts(files.merged).length === 0) await mountOverlay(host.image, files)
  if (host.kubelet) await mountDisk(dir, host.name)
  if (existsSync(files.seeded)) return
  await seedHost(dir, host, state)
  if (host.vm) await makeDisks(dir, host.name)
  writeFileSync(files.seeded, '')
}

const start = async (dir: string, state: LabState, host: HostRecord): Promise<HostRecord> => {
  mkdirSync(labFiles(dir).logs, { recursive: true })
  const log = openSync(hostFiles(dir, host.name).log, 'w')
  if (host.vm) await addTap(host.machine, state.bridge)
  const command = host.vm
    ? qemuCommand(dir, host, systemdRunsController())
    : nspawnCommand(host, state.bridge, systemdRunsController())
  const child = spawn('/bin/sh', [SUPERVISOR, makeCgroups(host.machine).join(' '), ...command], {
    cwd: '/',
    detached: true,
    env: commandEnv(),
    stdio: ['pipe', log, log],
  })
  await once(child, 'spawn')
  closeSync(log)
  const started = { ...host, supervisor: refOf(child.pid ?? 0) }
  recordHost(dir, started)
  child.stdin?.end('go\n')
  child.unref()
  return started
}

const waitForSsh = async (dir: string, host: HostRecord): Promise<void> => {
  let ended = false
  const answered = await waitFor(async () => {
    if ((await readSshBanner(host.address)).startsWith('SSH-2.0')) return true
    ended = !isRunning(host)
    return ended
  }, BOOT_TIMEOUT_MS)
  if (answered && !ended) return
  const { log } = hostFiles(dir, host.name)
  const last = existsSync(log) ? lastLines(readFileSync(log, 'utf8')) : ''
  const problem = ended
    ? 'ended while booting'
    : `did not answer on port 22 within ${BOOT_TIMEOUT_MS / 1000} s`
  throw new LabError(`${host.name} ${problem}: ${last}; its console: ${log}`)
}

/** Returns the last three lines of a console log as one line, without colour codes. */
const lastLines = (text: string): string =>
  text
    .replace(/\u001b\[[\d;?]*[A-Za-z]/g, '')
    .split(/[\r\n]+/)
    .filter((line) => line.trim())
    .slice(-3)
    .join(' / ')

/** Simulates a power cut by killing every process of the host. Its file system stays mounted. */
export const stopHost = async (host: HostRecord): Promise<void> => {
  // Let the supervisor reap its killed child and exit on its own, so that no zombie is left for PID 1.
  const isStopped = (): boolean => killProcessesOf(host.machine) === 0 && !isRunning(host)
  if (!(await waitFor(isStopped, 2_000))) killRef(host.supervisor)
  if (!(await waitFor(isStopped, STOP_TIMEOUT_MS))) {
    throw new LabError(`${host.name}: process ${processesOf(host.machine)[0]} does not die; see ps`)
  }
  await removeLink(host.machine)
  if (!(await removeCgroups(host.machine))) {
    throw new LabError(`${host.name}: its control group ${host.machine} is still in use; try again`)
  }
  removeNspawnTraces(host.machine, host.merged)
}

/** Stops a host and deletes its changes. Its SSH host keys are kept. */
export const wipeHost = async (dir: string, host: HostRecord): Promise<void> => {
  await stopHost(host)
  const { merged, upper, work, disk, seeded } = hostFiles(dir, host.name)
  await unmountUnder(merged)
  rmSync(seeded, { force: true })
  await removeTree(upper, work, disk)
}

/** Returns the SSH banner of a host, or '' if port 22 does not accept within a second or then stays silent. */
const readSshBanner = (address: string): Promise<string> =>
  new Promise((resolve) => {
    const socket = connect({ host: address, port: 22, timeout: 1_000 })
    const end = (text: string): void => {
      socket.destroy()
      resolve(text)
    }
    // Under emulation, sshd takes seconds to send its banner.
    socket.once('connect', () => socket.setTimeout(30_000))
    socket.once('data', (data) => end(data.toString('latin1')))
    for (const event of ['error', 'timeout', 'close']) socket.once(event, () => end(''))
  })
