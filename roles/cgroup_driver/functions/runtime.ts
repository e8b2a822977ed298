import { pure } from 'tsplay'
import type { Settings } from 'tsplay/roles/lib/cluster/types.js'
import {
  configureContainerd,
  hasLogins,
  type Registries,
} from 'tsplay/roles/lib/host/cgroup-driver/containerd-config.js'

/** The commands that print the cgroup driver of each runtime. */
const queries: Readonly<Record<string, readonly string[]>> = {
  docker: ['docker', 'info', '-f', '{{.CgroupDriver}}'],
  // Filter the dump, because the other lines may contain registry passwords.
  containerd: ['sh', '-c', 'containerd config dump | grep -E "^ *(\\[|SystemdCgroup)"'],
  crio: ['crio', 'status', 'config'],
}

export const kubeRuntimeQuery = pure(
  (input: { container_runtime: string; kube_runtime: { query: readonly string[] } }) =>
    queries[input.container_runtime] ?? input.kube_runtime.query,
)

interface CrictlInfo {
  readonly config?: {
    readonly containerd?: {
      readonly runtimes?: { readonly runc?: { readonly options?: { readonly SystemdCgroup?: boolean } } }
    }
  }
}

function driverOfCrictl(output: string): string {
  const { config } = JSON.parse(output) as CrictlInfo
  const isSystemd = config?.containerd?.runtimes?.runc?.options?.SystemdCgroup
  return isSystemd === undefined ? '' : isSystemd ? 'systemd' : 'cgroupfs'
}

function driverOfContainerd(config: string): string {
  const runc = /runtimes\.runc\.options\][^[]*/.exec(config)?.[0] ?? ''
  return /^ *SystemdCgroup = true/m.test(runc) ? 'systemd' : 'cgroupfs'
}

/** Parses the cgroup driver from a runtime's output; empty if there is none. For containerd, it reads the runc options. */
export const kubeRuntimeDriver = pure(
  ({
    container_runtime: runtime,
    cgroup_said: output,
  }: {
    container_runtime: string
    cgroup_said: string
  }) => {
    if (runtime === 'docker' || output === '') return output.trim()
    if (runtime === 'crio') return /^\s*cgroup_manager\s*=\s*"(\w+)"/m.exec(output)?.[1] ?? ''
    return runtime === 'containerd' ? driverOfContainerd(output) : driverOfCrictl(output)
  },
)

/** Whether `slurp` has returned the text of a file, or found none. Any other file must not be taken for an empty one. */
export const kubeIsReadOrMissing = pure(
  ({ text, msg = '' }: { text?: string; msg?: string }) =>
    text !== undefined || msg.includes('no such file: '),
)

/** Returns the contents of Docker's daemon.json with the cgroup driver set. */
export const kubeDockerConfig = pure(
  ({
    cgroup_docker_now: currentConfig,
    kube_cgroup_driver: driver,
  }: {
    cgroup_docker_now: Settings
    kube_cgroup_driver: string
  }) => {
    const others = ((currentConfig['exec-opts'] ?? []) as readonly string[]).filter(
      (option) => !option.startsWith('native.cgroupdriver='),
    )
    return { ...currentConfig, 'exec-opts': [...others, `native.cgroupdriver=${driver}`] }
  },
)

export const kubeContainerdConfig = pure(
  (input: {
    cgroup_containerd_now: string
    kube_cgroup_driver: string
    containerd_cni_bin_dir: string
    containerd_cni_conf_dir: string
    cgroup_pause_image: string
    cgroup_registries?: Registries
    /** The output of `containerd --version`. */
    cgroup_containerd_version?: string
  }) =>
    configureContainerd(input.cgroup_containerd_now, {
      version: / v?(\d+\.\d+\.\d+)/.exec(input.cgroup_containerd_version ?? '')?.[1],
      driver: input.kube_cgroup_driver,
      binDir: input.containerd_cni_bin_dir,
      confDir: input.containerd_cni_conf_dir,
      pauseImage: input.cgroup_pause_image,
      registries: input.cgroup_registries,
    }),
)

export const kubeContainerdHasLogins = pure(hasLogins)

/** Renders the CRI-O drop-in. Keeps the current pause image if no new one is set. */
export const kubeCrioConfig = pure(
  (input: {
    cgroup_crio_current: string
    kube_cgroup_driver: string
    containerd_cni_bin_dir: string
    containerd_cni_conf_dir: string
    cgroup_pause_image: string
  }) => {
    const image = input.cgroup_pause_image || /^pause_image = "(.*)"$/m.exec(input.cgroup_crio_current)?.[1]
    return `# Kept by tsplay from the inventory.
[crio.runtime]
cgroup_manager = "${input.kube_cgroup_driver}"
conmon_cgroup = "${input.kube_cgroup_driver === 'systemd' ? 'system.slice' : 'pod'}"

[crio.network]
network_dir = "${input.containerd_cni_conf_dir}"
plugin_dirs = ["${input.containerd_cni_bin_dir}"]
${image ? `\n[crio.image]\npause_image = "${image}"\n` : ''}`
  },
)
