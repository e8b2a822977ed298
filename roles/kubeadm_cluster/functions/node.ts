import { ModuleFailure, pure } from 'tsplay'
import { refusal } from 'tsplay/kit'
import type { Settings, Text } from 'tsplay/roles/lib/cluster/types.js'
import { argumentList, etcdDirOf } from 'tsplay/roles/lib/kubeadm/documents.js'
import { withResolver } from 'tsplay/roles/lib/kubeadm/resolver.js'
import { runtimeOf, sockets } from 'tsplay/roles/lib/kubeadm/runtimes.js'
import { wantedState } from 'tsplay/roles/lib/kubeadm/state.js'
import type { HostFacts, NodeSettings } from 'tsplay/roles/lib/kubeadm/types.js'
import type { Variables } from '../interface.js'

export const kubeadmWantedState = pure(({ kubeadm_settings: settings }: { kubeadm_settings: NodeSettings }) =>
  wantedState(settings),
)

export const kubeadmWithResolver = pure(withResolver)

export const kubeadmEtcdDir = pure(etcdDirOf)

export const kubeadmSocket = pure((runtime: string) => sockets[runtime] ?? '')

/** Returns the existing runtime of a node that another tool has set up, otherwise containerd. */
export const kubeadmDefaultRuntime = pure(
  ({ kube_own_facts: facts }: { kube_own_facts: Partial<HostFacts> | null }) => {
    const { found, state } = facts?.kubeadm ?? {}
    const socket = state?.adopted ? JSON.parse(state.fixed!).container_runtime : found?.socket
    return (runtimeOf(socket ?? '') ?? 'containerd') as Variables['kubeadm_runtime_default']
  },
)

/** Returns the node name that tsplay recorded at the join, or null. */
export const kubeadmJoinedName = pure(
  ({ kube_own_facts: facts }: { kube_own_facts: Partial<HostFacts> | null }): Text =>
    JSON.parse(facts?.kubeadm?.state.fixed ?? '{}').kubeadm_hostname ?? null,
)

/** Returns `kube_own_network`, from the record of the join, or from the files of a node that another tool has set up. */
export const kubeadmOwnNetwork = pure(({ state, found }: HostFacts['kubeadm']) => {
  const fixed = JSON.parse(state.fixed ?? '{}')
  const endpoint: string | undefined = fixed.api_endpoint ?? found?.endpoint
  const address: Text = fixed.k3s_node_ip ?? found?.advertise ?? null
  const installed =
    endpoint === undefined ? null : { address, endpoints: [endpoint.replace(/^\[|\]?:\d+$/g, '')] }
  return { given: { address: null, card: null }, installed, vpn: false }
})

/** Returns the node's address: the inventory address if it is local, else the default route's address. Skips `api_vip`. */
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
    throw new ModuleFailure(refusal('the address of this node is unknown: set cluster_node_ip')).coded(
      'unknown-address',
    )
  },
)

/** Returns the kubelet's flags. `failCgroupV1` is converted to a flag, because the shared roles check only flags. */
export const kubeadmKubeletFlags = pure(
  (input: { kubeadm_kubelet_args: Settings; kubeadm_kubelet_config: Settings }) => [
    ...(input.kubeadm_kubelet_config.failCgroupV1 === false ? ['fail-cgroupv1=false'] : []),
    ...argumentList(input.kubeadm_kubelet_args).map(({ name, value }) => `${name}=${value}`),
  ],
)

/** Returns packages only for missing programs, because another package, such as curl-minimal, may already provide one. */
export const kubeadmHostPackages = pure(
  ({ facts, kubeadm_install: install }: { facts: HostFacts; kubeadm_install: string }) => {
    // A node that another tool has set up already has the plugins for its pod network.
    if (facts.kubeadm.foreign || facts.kubeadm.state.adopted)
      return facts.kubeadm.missing.filter((name) => name === 'curl')
    const cni = ['suse', 'arch'].includes(facts.os.family) ? 'cni-plugins' : 'containernetworking-plugins'
    // The kubelet RPM depends on kubernetes-cni, and Enterprise Linux 10 has no other CNI package.
    const comesWithKubelet = install === 'packages' && facts.os.family === 'redhat'
    const packages: Readonly<Record<string, string>> = {
      curl: 'curl',
      iptables: 'iptables',
      ...(comesWithKubelet ? {} : { cni }),
    }
    return facts.kubeadm.missing.flatMap((name) => packages[name] ?? [])
  },
)
