import { minorOf, type Release } from './releases.js'

/** Matches the values that Go parses as false. */
const isFalse = (value: string): boolean => /^(0|f|false)$/i.test(value)

/**
 * Whether kubelet refuses to start on a host with cgroup v1, the default from Kubernetes 1.35 on. The override may
 * also be in a configuration file of the user, which is not checked.
 */
export function refusesCgroupV1(release: Release, kubeletArgs: readonly string[]): boolean {
  if (minorOf(release) < 35) return false
  const setting = kubeletArgs.findLast((arg) => /^(--)?fail-cgroupv1(=|$)/.test(arg))
  if (setting === undefined) return !kubeletArgs.some((arg) => /^(--)?config(-dir)?=/.test(arg))
  return !isFalse(setting.split('=')[1] ?? 'true')
}

/** Returns the reason why kubelet would not start with the host's cgroup version, or null. */
export function cgroupProblem(
  release: Release | null,
  version: number | null,
  kubeletArgs: readonly string[],
  distribution: string,
): string | null {
  if (version !== 1 || release === null || !refusesCgroupV1(release, kubeletArgs)) return null
  const setting =
    distribution === 'kubeadm'
      ? 'failCgroupV1: false in kubeadm_kubelet_config'
      : 'kubelet-arg: [fail-cgroupv1=false]'
  return (
    `this host uses cgroup v1, and kubelet of ${release} does not start with it: ` +
    `boot with systemd.unified_cgroup_hierarchy=1, or set ${setting}`
  )
}
