import { pure } from 'tsplay'
import type { Settings } from 'tsplay/roles/k3s_cluster/lib/flags.js'
import { configureContainerd } from '../lib/containerd-config.js'

/** The commands that print the cgroup driver of each runtime. */
const queries: Readonly<Record<string, readonly string[]>> = {
  docker: ['docker', 'info', '-f', '{{.CgroupDriver}}'],
  containerd: ['containerd', 'config', 'dump'],
  crio: ['crio', 'status', 'config'],
}

export const k3sRuntimeQuery = pure(
  (input: { container_runtime: string; k3s_binary_path: string }) =>
    queries[input.container_runtime] ?? [input.k3s_binary_path, 'crictl', 'info'],
)

interface CrictlInfo {
  readonly config?: {
    readonly containerd?: {
      readonly runtimes?: { readonly runc?: { readonly options?: { readonly SystemdCgroup?: boolean } } }
    }
  }
}

function driverOfK3s(answer: string): string {
  const { config } = JSON.parse(answer) as CrictlInfo
  const isSystemd = config?.containerd?.runtimes?.runc?.options?.SystemdCgroup
  return isSystemd === undefined ? '' : isSystemd ? 'systemd' : 'cgroupfs'
}

function driverOfContainerd(config: string): string {
  const runc = /runtimes\.runc\.options\][^[]*/.exec(config)?.[0] ?? ''
  return /^ *SystemdCgroup = true/m.test(runc) ? 'systemd' : 'cgroupfs'
}

/** The driver that a runtime reports; empty if it did not answer. Of containerd's runtimes, the options of runc count. */
export const k3sRuntimeDriver = pure(
  ({
    container_runtime: runtime,
    cgroup_said: answer,
  }: {
    container_runtime: string
    cgroup_said: string
  }) => {
    if (runtime === 'docker' || answer === '') return answer.trim()
    if (runtime === 'k3s') return driverOfK3s(answer)
    if (runtime === 'crio') return /^\s*cgroup_manager\s*=\s*"(\w+)"/m.exec(answer)?.[1] ?? ''
    return driverOfContainerd(answer)
  },
)

/** The runtime that k3s is to use: docker, the address of a socket, or empty for its own containerd. */
export const k3sRuntimeWanted = pure((input: { k3s_node_config: Settings; k3s_args: string }) => {
  const { k3s_node_config: config, k3s_args: args } = input
  if (config.docker === true || /--docker\b/.test(args)) return 'docker'
  const endpoint = /--container-runtime-endpoint[ =](\S+)/.exec(args)?.[1]
  return endpoint ?? config['container-runtime-endpoint'] ?? ''
})

/** daemon.json of Docker, with the driver. */
export const k3sDockerConfig = pure(
  ({
    cgroup_docker_now: present,
    k3s_cgroup_driver: driver,
  }: {
    cgroup_docker_now: Settings
    k3s_cgroup_driver: string
  }) => {
    const others = ((present['exec-opts'] ?? []) as readonly string[]).filter(
      (option) => !option.startsWith('native.cgroupdriver='),
    )
    return { ...present, 'exec-opts': [...others, `native.cgroupdriver=${driver}`] }
  },
)

export const k3sContainerdConfig = pure(
  (input: {
    cgroup_containerd_now: string
    k3s_cgroup_driver: string
    containerd_cni_bin_dir: string
    containerd_cni_conf_dir: string
    cgroup_pause_image: string
  }) =>
    configureContainerd(input.cgroup_containerd_now, {
      driver: input.k3s_cgroup_driver,
      binDir: input.containerd_cni_bin_dir,
      confDir: input.containerd_cni_conf_dir,
      pauseImage: input.cgroup_pause_image,
    }),
)
