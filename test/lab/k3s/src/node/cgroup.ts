import { execFile } from 'node:child_process'
import fs from 'node:fs'
import { promisify } from 'node:util'
import type { Config } from '../config/config.js'
import { readText } from '../core/files.js'
import { Fatal } from '../core/log.js'
import { compareVersions, version } from '../core/version.js'

export type Driver = 'systemd' | 'cgroupfs'

const run = promisify(execFile)

/** Returns the driver that k3s chooses for its embedded containerd and kubelet: systemd if it runs as a systemd service. */
export function defaultDriver(env: NodeJS.ProcessEnv = process.env): Driver {
  return env.INVOCATION_ID === undefined ? 'cgroupfs' : 'systemd'
}

/** Returns the driver in a containerd configuration, either a file or the output of `containerd config dump`. */
export function driverInConfig(toml: string): Driver {
  return /^\s*SystemdCgroup\s*=\s*true/m.test(toml) ? 'systemd' : 'cgroupfs'
}

/** Returns the kubelet's driver: from kubelet-arg, or else k3s's default, which ignores the driver of an external runtime. */
export function kubeletDriver(config: Config, env: NodeJS.ProcessEnv = process.env): Driver {
  const given = config.list('kubelet-arg').map((arg) => /^(?:--)?cgroup-driver=(.*)$/.exec(arg)?.[1])
  const driver = given.filter((value) => value !== undefined).at(-1)
  if (driver === 'systemd' || driver === 'cgroupfs') return driver
  if (driver !== undefined)
    throw new Fatal(`failed to run Kubelet: invalid configuration: unknown cgroup driver ${driver}`)
  return config.bool('docker') || config.has('container-runtime-endpoint') ? 'cgroupfs' : defaultDriver(env)
}

/** Returns the driver that the container runtime actually uses. @throws Error if the runtime cannot be queried */
export async function runtimeDriver(config: Config, containerdConfig: string): Promise<Driver> {
  if (config.bool('docker')) {
    const { stdout } = await run('docker', ['info', '-f', '{{.CgroupDriver}}'], { timeout: 10_000 })
    return stdout.trim() === 'systemd' ? 'systemd' : 'cgroupfs'
  }
  const endpoint = config.str('container-runtime-endpoint')
  if (endpoint === undefined) return driverInConfig(readText(containerdConfig) ?? '')
  const socket = endpoint.replace(/^unix:\/\//, '')
  if (!fs.existsSync(socket)) throw new Error(`dial unix ${socket}: connect: no such file or directory`)
  if (socket.includes('crio')) {
    const { stdout } = await run('crio', ['status', 'config'], { timeout: 10_000 })
    return /cgroup_manager\s*=\s*"cgroupfs"/.test(stdout) ? 'cgroupfs' : 'systemd'
  }
  const { stdout } = await run('containerd', ['config', 'dump'], { timeout: 10_000, maxBuffer: 1 << 22 })
  return driverInConfig(stdout)
}

/** @throws Fatal with k3s's message if the memory cgroup is missing */
export function checkCgroups(): void {
  const v2 = readText('/sys/fs/cgroup/cgroup.controllers')
  if (v2 !== undefined) {
    if (!v2.split(/\s+/).includes('memory')) throw new Fatal('failed to find memory cgroup (v2)')
    return
  }
  const memory = (readText('/proc/cgroups') ?? '').split('\n').find((line) => line.startsWith('memory\t'))
  const unified = readText('/sys/fs/cgroup/unified/cgroup.controllers') ?? ''
  const enabled = memory?.trim().endsWith('1') === true || unified.split(/\s+/).includes('memory')
  if (!enabled)
    throw new Fatal(
      'failed to find memory cgroup, you may need to add "cgroup_memory=1 cgroup_enable=memory" to your linux cmdline (/boot/cmdline.txt on a Raspberry Pi)',
    )
}

/** Whether the host uses only cgroup v2. Like the kubelet, this treats hybrid mode as v1. */
const isUnified = (): boolean => readText('/sys/fs/cgroup/cgroup.controllers') !== undefined

/** Returns the kubelet's startup error, if any: since v1.35 it rejects cgroup v1 unless `fail-cgroupv1=false` is set. */
export function cgroupV1Error(
  config: Config,
  release: string = version,
  unified: boolean = isUnified(),
): string | undefined {
  const given = config.list('kubelet-arg').map((arg) => /^(?:--)?fail-cgroupv1(?:=(.*))?$/.exec(arg))
  const last = given.filter((found) => found !== null).at(-1)
  const failsOnV1 = last === undefined ? compareVersions(release, 'v1.35.0') >= 0 : last[1] !== 'false'
  return failsOnV1 && !unified
    ? 'failed to validate kubelet configuration, error: kubelet is configured to not run on a host using cgroup v1. cgroup v1 support is in maintenance mode'
    : undefined
}
