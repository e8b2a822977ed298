import { pure } from 'tsplay'
import type { Settings, Text } from 'tsplay/roles/kube_cluster/lib/types.js'
import { argumentList, etcdDirOf } from '../lib/documents.js'
import { runtimeOf, sockets } from '../lib/runtimes.js'
import { wantedState } from '../lib/state.js'
import type { HostFacts, NodeSettings } from '../lib/types.js'

export const kubeadmWantedState = pure(({ kubeadm_settings: settings }: { kubeadm_settings: NodeSettings }) =>
  wantedState(settings),
)

export const kubeadmEtcdDir = pure(etcdDirOf)

export const kubeadmSocket = pure((runtime: string) => sockets[runtime] ?? '')

/** The runtime of a node that another tool has made, else containerd. */
export const kubeadmDefaultRuntime = pure(
  ({ kube_own_facts: facts }: { kube_own_facts: Partial<HostFacts> | null }) => {
    const { found, state } = facts?.kubeadm ?? {}
    const socket = state?.adopted ? JSON.parse(state.fixed!).container_runtime : found?.socket
    return runtimeOf(socket ?? '') ?? 'containerd'
  },
)

/** The address of the inventory if the host has it, else that of its default route. Never the virtual address. */
export const kubeadmDefaultAddress = pure(
  (input: {
    facts: HostFacts
    kube_addresses: Settings
    inventory_hostname: string
    api_vip: Text
  }): string => {
    const { interfaces, default_ipv4: route4, default_ipv6: route6 } = input.facts.network
    const candidates = [input.kube_addresses[input.inventory_hostname], route4?.address, route6?.address]
    for (const candidate of candidates) {
      const link = interfaces.find(({ ipv4, ipv6 }) => [...ipv4, ...ipv6].some((each) => each === candidate))
      const address = candidate === input.api_vip ? link?.ipv4.find((each) => each !== candidate) : candidate
      if (link && address) return String(address)
    }
    throw new Error('the address of this node is unknown: set cluster_node_ip')
  },
)

/** The flags of the kubelet, and the settings that the shared roles know as flags. */
export const kubeadmKubeletFlags = pure(
  (input: { kubeadm_kubelet_args: Settings; kubeadm_kubelet_config: Settings }) => [
    ...(input.kubeadm_kubelet_config.failCgroupV1 === false ? ['fail-cgroupv1=false'] : []),
    ...argumentList(input.kubeadm_kubelet_args).map(({ name, value }) => `${name}=${value}`),
  ],
)

/** Only what the host lacks: another package may provide it, such as curl-minimal. */
export const kubeadmHostPackages = pure(
  ({ facts, kubeadm_install: install }: { facts: HostFacts; kubeadm_install: string }) => {
    // A node that another tool has made has the plugins that its pod network needs.
    if (facts.kubeadm.foreign || facts.kubeadm.state.adopted)
      return facts.kubeadm.missing.filter((name) => name === 'curl')
    const cni = ['suse', 'arch'].includes(facts.os.family) ? 'cni-plugins' : 'containernetworking-plugins'
    // The rpm of the kubelet requires kubernetes-cni, and Enterprise Linux 10 has no other.
    const comesWithKubelet = install === 'packages' && facts.os.family === 'redhat'
    const packages: Readonly<Record<string, string>> = {
      curl: 'curl',
      iptables: 'iptables',
      ...(comesWithKubelet ? {} : { cni }),
    }
    return facts.kubeadm.missing.flatMap((name) => packages[name] ?? [])
  },
)
