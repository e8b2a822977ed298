import { readFileSync } from 'node:fs'
import type { LabState } from '../state.js'
import { repository } from './images.js'
import { etcdTag, kubeadmReleases } from './releases.js'

/** An address that no lab host uses. */
const labVip = ({ subnet }: LabState): string => `${subnet}.5`

/** The hosts share a few cores. With the default lease duration, controllers lose their leases and restart. */
const leases = { extraArgs: { 'leader-elect-lease-duration': '40s', 'leader-elect-renew-deadline': '30s' } }

/** Returns the inventory variables of a kubeadm lab. */
export function kubeadmVariables(state: LabState): Record<string, unknown> {
  const { folder } = state.kubeadm!
  const offline = {
    airgap_dir: folder,
    kubeadm_image_repository: repository,
    cluster_verify_image: `${repository}/busybox:lab`,
  }
  const etcd = {
    extraArgs: { 'heartbeat-interval': 200, 'election-timeout': 2000 },
    ...(folder ? { imageTag: etcdTag } : {}),
  }
  return {
    distribution: 'kubeadm',
    kubeadm_version: kubeadmReleases[0],
    api_vip: labVip(state),
    kubeadm_pod_network: 'bridge',
    // The lab has no image of kube-network-policies.
    kubeadm_network_policy: false,
    ...(folder ? offline : {}),
    kubeadm_cluster_config: { etcd: { local: etcd }, controllerManager: leases, scheduler: leases },
    // The conntrack table and the disk are shared with the machine that runs the lab.
    kubeadm_proxy_config: { conntrack: { maxPerCore: 0 } },
    kubeadm_kubelet_config: {
      failSwapOn: false,
      imageGCHighThresholdPercent: 100,
      evictionHard: { 'nodefs.available': '0%', 'imagefs.available': '0%' },
    },
  }
}

const capSysResource = 24n

/** Without CAP_SYS_RESOURCE, no container can have a lower oom_score_adj than containerd. */
export function containerdConfig(): string | undefined {
  const capabilities = BigInt(`0x${/^CapEff:\s*(\w+)/m.exec(readFileSync('/proc/self/status', 'utf8'))![1]}`)
  if ((capabilities >> capSysResource) & 1n) return undefined
  return 'version = 2\n[plugins."io.containerd.grpc.v1.cri"]\n  restrict_oom_score_adj = true\n'
}
