import { existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs'
import pLimit from 'p-limit'
import { busyboxImage } from './busybox.js'
import { LabError } from './errors.js'
import { bootHost, stopHost, wipeHost } from './host.js'
import { type Debian, debianOf, type OptionalPackage, packageDir, systemdImage } from './image.js'
import { renderInventory } from './inventory.js'
import { linkReleases, oldestFirst, parseK3s } from './k3s-releases.js'
import { ensureLabKey, writeKnownHosts } from './keys.js'
import { kubeadmFolder, kubeadmReleases, kubeadmSource } from './kubeadm/releases.js'
import { isLocked, withLock } from './lock.js'
import { removeTree } from './mounts.js'
import { networkDown, networkUp, refuseForeignBridge, reserveSubnet } from './network.js'
import { labDir, labFiles } from './paths.js'
import { counts, hostsToMake, type LabOptions, refuseOtherDistribution, standIn } from './plan.js'
import { ensureRequirements, loadKernelModules } from './requirements.js'
import { type CommandResult, run } from './run.js'
import {
  type HostRecord,
  type LabState,
  readState,
  recordHost,
  removeState,
  writeAtomically,
  writeState,
} from './state.js'
import { vmImage } from './vm/image.js'

export { LabError } from './errors.js'
export type { LabOptions as LabSize } from './plan.js'

/** A lab host. `root` is the path of its file system on the controller; that of a virtual machine is empty. */
export interface LabHost {
  name: string
  address: string
  kind: 'server' | 'agent' | 'busybox'
  root: string
}

/** A running lab. Every method throws a LabError for an unknown host. */
export interface Lab {
  dir: string
  inventoryPath: string
  hosts: LabHost[]
  /** The k3s versions in `<dir>/k3s`, oldest first. They are either real releases or stand-ins. */
  releases: string[]
  /**
   * Stops a host, deletes its changes, boots it and waits for sshd. Its address and SSH host keys are kept.
   * `debian` overrides the host's Debian release until the next call.
   */
  fresh(name: string, debian?: Debian): Promise<void>
  /** Kills a host as a power cut would. It stays down until `boot` or `up`. */
  cut(name: string): Promise<void>
  /** Boots a stopped host and waits for sshd. Leaves a running host alone. */
  boot(name: string): Promise<void>
  /** Installs packages that a bare host lacks, without the network. They stay until `fresh`. UFW starts inactive. */
  install(name: string, ...packages: OptionalPackage[]): Promise<void>
  /** Runs a shell command on a host with the system's ssh, as `debian` (busybox: `root`) or as `user`. */
  exec(name: string, command: string, user?: string): Promise<CommandResult>
}

type Logger = (line: string) => void
const silent: Logger = () => {}

const locked = <T>(dir: string, work: () => Promise<T>): Promise<T> => {
  mkdirSync(dir, { recursive: true })
  return withLock(labFiles(dir).lock, 300_000, work)
}

/** Starts the requested hosts and waits until they answer. Leaves running hosts alone. @throws LabError */
export const labUp = async (size: LabOptions = {}, log: Logger = silent, dir = labDir()): Promise<Lab> => {
  const { busybox } = counts(size)
  const wanted = size.k3s ?? process.env.TSPLAY_LAB_K3S
  const k3s = wanted && wanted !== standIn ? parseK3s(wanted) : undefined
  const debian = size.debian ?? (size.kubeadm ? 13 : debianOf())
  await ensureRequirements(log, size.vm !== undefined)
  await loadKernelModules()
  const kubeadm = size.kubeadm ? await kubeadmPrograms(log) : undefined
  return locked(dir, async () => {
    const before = readState(dir)
    refuseForeignBridge(dir, before)
    refuseOtherDistribution(before, { ...size, k3s: wanted })
    const images = {
      systemd: await systemdImage(log, debian),
      busybox: busybox > 0 ? await busyboxImage() : '',
      vm: size.vm ? await vmImage(log) : '',
    }
    const claimed = before ?? (await reserveSubnet(dir))
    const state = k3s || kubeadm ? withKubernetes(dir, claimed, kubeadm ? { kubeadm } : { k3s }) : claimed
    await networkUp(dir, state)
    await ensureLabKey(dir)
    const hosts = [...state.hosts, ...hostsToMake(dir, state, { ...size, debian }, images)]
    await bootAll(dir, state, hosts).finally(() => writeFiles(dir))
    linkReleases(state.k3s, labFiles(dir).k3s)
    if (!state.k3s && !state.kubeadm) await buildStandIns(dir, log)
    return openLab(dir)
  })
}

const kubeadmPrograms = async (log: Logger): Promise<LabState['kubeadm']> =>
  (await kubeadmSource()) === 'download' ? {} : { folder: await kubeadmFolder(kubeadmReleases[0], log) }

const withKubernetes = (
  dir: string,
  state: LabState,
  kubernetesSettings: Pick<LabState, 'k3s' | 'kubeadm'>,
): LabState => {
  const changed = { ...state, ...kubernetesSettings }
  writeState(dir, changed)
  return changed
}

const bootAll = async (dir: string, state: LabState, hosts: HostRecord[]): Promise<void> => {
  const limit = pLimit(8)
  const boots = hosts.map((host) => limit(() => bootHost(dir, state, host)))
  const failed = (await Promise.allSettled(boots)).flatMap((boot) =>
    boot.status === 'rejected' ? [boot.reason] : [],
  )
  if (failed.length > 0) throw failed[0]
}

const writeFiles = (dir: string): void => {
  const state = stateOf(dir)
  writeKnownHosts(dir, state)
  writeAtomically(labFiles(dir).inventory, renderInventory(dir, state), 0o600)
}

/** Builds the k3s stand-ins. A failure is only logged, because only the k3s tests need them. */
const buildStandIns = async (dir: string, log: Logger): Promise<void> => {
  const builder = new URL('./k3s/build.ts', import.meta.url)
  if (!existsSync(builder)) return log('test/lab/k3s/build.ts is not there: no k3s stand-ins were built')
  try {
    const { buildStandIns: build } = (await import(builder.href)) as {
      buildStandIns(dir: string): Promise<void>
    }
    await build(labFiles(dir).k3s)
  } catch (cause) {
    log(`the k3s stand-ins could not be built: ${(cause as Error).message}`)
  }
}

/** Removes the lab, except for its key, the k3s stand-ins, the logs and the images. Returns false if there was no lab. */
export const labDown = async (dir = labDir()): Promise<boolean> => {
  // An `up` that was killed early leaves a lock but no state file.
  if (!readState(dir) && !isLocked(labFiles(dir).lock)) {
    refuseForeignBridge(dir, undefined)
    return false
  }
  return locked(dir, async () => {
    const state = readState(dir)
    refuseForeignBridge(dir, state)
    if (!state) return false
    await Promise.all(state.hosts.map((host) => stopHost(host)))
    await removeTree(labFiles(dir).hosts)
    await networkDown(state)
    rmSync(labFiles(dir).inventory, { force: true })
    rmSync(labFiles(dir).knownHosts, { force: true })
    removeState(dir) // last, so that another `down` can finish an interrupted one
    return true
  })
}

/** Returns the state of the lab in `dir`. @throws LabError if there is no lab. */
export const stateOf = (dir: string): LabState => {
  const state = readState(dir)
  if (state) return state
  throw new LabError(`no lab in ${dir}: run \`npm run lab -- up\` first`)
}

/** Returns the named host of the lab in `dir`. @throws LabError if there is no such host. */
export const hostOf = (dir: string, name: string): HostRecord => {
  const { hosts } = stateOf(dir)
  const host = hosts.find((each) => each.name === name)
  if (host) return host
  throw new LabError(`no host ${name} in the lab: it has ${hosts.map((each) => each.name).join(', ')}`)
}

/** Returns the ssh arguments to reach a host, using only the lab's key and known_hosts. */
export const sshArguments = (dir: string, host: HostRecord, user?: string): string[] => {
  const { key, knownHosts } = labFiles(dir)
  const options = [
    `UserKnownHostsFile=${knownHosts}`,
    'GlobalKnownHostsFile=/dev/null',
    'StrictHostKeyChecking=yes',
    'IdentitiesOnly=yes',
    'BatchMode=yes',
    // The default, sntrup761, costs ten times as much processor time.
    'KexAlgorithms=curve25519-sha256',
    `ConnectTimeout=${host.vm ? 120 : 10}`,
    'LogLevel=ERROR',
  ]
  const login = `${user ?? (host.kind === 'busybox' ? 'root' : 'debian')}@${host.address}`
  return ['-F', '/dev/null', '-i', key, ...options.flatMap((option) => ['-o', option]), login]
}

const imageOf = async (host: HostRecord, debian: Debian = host.debian ?? 12): Promise<string> => {
  if (host.kind === 'busybox') return busyboxImage()
  if (!host.vm) return systemdImage(silent, debian)
  if (debian === 13) return vmImage(silent)
  throw new LabError(`${host.name} is a virtual machine, which runs only Debian 13`)
}

const fresh = (dir: string, name: string, debian?: Debian): Promise<void> =>
  locked(dir, async () => {
    const old = hostOf(dir, name)
    const image = await imageOf(old, debian)
    await wipeHost(dir, old)
    const host = { ...old, image, supervisor: undefined }
    recordHost(dir, host)
    await bootHost(dir, stateOf(dir), host)
  })

const exec = (dir: string, name: string, command: string, user?: string): Promise<CommandResult> =>
  run('ssh', [...sshArguments(dir, hostOf(dir, name), user), command], { timeoutMs: 300_000 })

const install = async (dir: string, name: string, packages: OptionalPackage[]): Promise<void> => {
  const dpkg = 'DEBIAN_FRONTEND=noninteractive dpkg --install --skip-same-version --force-unsafe-io'
  const script = packages
    .map((each) => `{ dpkg --status ${each} | grep -q 'ok installed' || ${dpkg} ${packageDir(each)}/*.deb; }`)
    .join(' && ')
  const { code, stderr } = await exec(dir, name, script, 'root')
  if (code !== 0) throw new LabError(`could not install ${packages.join(', ')} on ${name}: ${stderr}`)
}

const releasesOf = (dir: string): string[] => {
  const { k3s } = labFiles(dir)
  return stateOf(dir).k3s?.versions ?? (existsSync(k3s) ? oldestFirst(readdirSync(k3s)) : [])
}

/** Opens the lab in `dir` that another process started. @throws LabError if there is no lab. */
export const openLab = (dir: string = labDir()): Lab => ({
  dir,
  inventoryPath: labFiles(dir).inventory,
  hosts: stateOf(dir).hosts.map(({ name, address, kind, merged }) => ({ name, address, kind, root: merged })),
  releases: releasesOf(dir),
  fresh: (name, debian) => fresh(dir, name, debian),
  cut: (name) => locked(dir, () => stopHost(hostOf(dir, name))),
  boot: (name) => locked(dir, () => bootHost(dir, stateOf(dir), hostOf(dir, name))),
  install: (name, ...packages) => install(dir, name, packages),
  exec: (name, command, user) => exec(dir, name, command, user),
})
