import { pure } from 'tsplay'
import type { NodePorts } from 'tsplay/roles/lib/cluster/ports.js'
import { minorOf } from 'tsplay/roles/lib/cluster/releases.js'
import type { Hosts, Removal, Settings, Text } from 'tsplay/roles/lib/cluster/types.js'
import { cniFindings } from 'tsplay/roles/lib/kubeadm/cni.js'
import { containerdProblem, containerdWarning } from 'tsplay/roles/lib/kubeadm/containerd.js'
import type { HostFacts } from 'tsplay/roles/lib/kubeadm/types.js'

/** From v1.35 on, the check SystemVerification of kubeadm's init, join and upgrade fails with cgroup v1, whatever the kubelet allows. */
const cgroupProblem = (facts: HostFacts, release: Text, ignoredChecks: readonly string[]): string | false =>
  release !== null &&
  minorOf(release) >= 35 &&
  facts.cgroup.version === 1 &&
  facts.kubeadm.state.release !== release &&
  !ignoredChecks.some((name) => /^(all|SystemVerification)$/i.test(name)) &&
  `cgroup: kubeadm ${release} refuses cgroup v1: boot with cgroup v2, or add SystemVerification to kubeadm_ignore_preflight_errors`

/** kubeadm's check NumCPU would fail only after the host is prepared. */
const cpuProblem = (facts: HostFacts, ignoredChecks: readonly string[]): string | false =>
  facts.cpu.count < 2 &&
  facts.kubeadm.state.joined === undefined &&
  !ignoredChecks.some((name) => /^(all|NumCPU)$/i.test(name)) &&
  'system: kubeadm needs 2 CPUs on a server: add one, or add NumCPU to kubeadm_ignore_preflight_errors'

/** Returns the problems and warnings of a host, for the distribution's `check` step. */
export const kubeadmHostCheck = pure(
  (input: {
    facts: HostFacts
    kube_ports: Pick<NodePorts, 'etcd'>
    container_runtime: string
    kubeadm_release: Text
    kube_cgroup_driver: string
    kubeadm_registries: Settings
    kubeadm_download_environment: Settings
    extra_service_envs?: readonly string[]
    kubeadm_install: string
    kubeadm_pod_network?: string
    kubeadm_kubelet_config: Settings
    kubeadm_ignore_preflight_errors?: readonly string[]
    kubeadm_servers: Hosts
    kube_endpoint_server: Text
    inventory_hostname: string
    kubeadm_etcd_dir: string
    kubeadm_etcd_data: { stat?: { exists: boolean } }
    node_prep_swap_off?: boolean
  }) => {
    const { facts, kube_endpoint_server: endpoint } = input
    const { container_runtime: runtime, kubeadm_release: release } = input
    const containerd = runtime === 'containerd' && release !== null && facts.kubeadm.containerd
    const versionProblem = containerd ? containerdProblem(containerd, release) : false
    // Skip the other checks: the node is already running, and the adoption compares its settings with the inventory.
    if (facts.kubeadm.foreign) return { problems: versionProblem ? [versionProblem] : [], warnings: [] }
    const allowsSwap =
      facts.kubeadm.state.adopted !== undefined ||
      input.node_prep_swap_off === true ||
      input.kubeadm_kubelet_config.failSwapOn === false
    const { cni_files: cniFiles = [], state } = facts.kubeadm
    const cni = cniFindings(cniFiles, input.kubeadm_pod_network ?? 'none', state.joined !== undefined)
    const problems = [
      versionProblem,
      cni.problem,
      cgroupProblem(facts, release, input.kubeadm_ignore_preflight_errors ?? []),
      input.kubeadm_servers.includes(input.inventory_hostname) &&
        cpuProblem(facts, input.kubeadm_ignore_preflight_errors ?? []),
      runtime === 'crio' &&
        ![undefined, input.kube_cgroup_driver].includes(facts.kubeadm.state.driver) &&
        facts.kubeadm.missing.includes('crictl') &&
        'runtime: a change of the cgroup driver removes the pods of CRI-O with crictl: install cri-tools',
      input.kube_ports.etcd &&
        (input.kubeadm_etcd_data.stat?.exists ?? facts.kubeadm.has_data) &&
        facts.kubeadm.role === null &&
        `leftovers: ${input.kubeadm_etcd_dir} has the data of another etcd: move it away`,
      facts.init !== 'systemd' && `system: the init is ${facts.init}, but kubeadm needs systemd`,
      facts.arch === 'arm' && 'system: Kubernetes has no kubelet for 32-bit ARM',
      facts.memory.swap_mb > 0 &&
        !allowsSwap &&
        'swap: the kubelet does not start with swap: set node_prep_swap_off: true, or failSwapOn: false in kubeadm_kubelet_config',
      input.container_runtime === 'docker' &&
        facts.kubeadm.missing.includes('cri-dockerd') &&
        'runtime: the kubelet reaches Docker through /run/cri-dockerd.sock: install and start cri-dockerd',
      input.kubeadm_install === 'packages' &&
        !['apt', 'dnf', 'yum'].includes(facts.package_manager ?? '') &&
        'system: kubeadm_install: packages needs apt, dnf or yum: use binaries',
    ]
    const lacksFailover =
      endpoint === input.inventory_hostname && input.kubeadm_servers.length > 1 && !facts.kubeadm.holds_ports
    const variables = [
      ...Object.keys(input.kubeadm_download_environment),
      ...(input.extra_service_envs ?? []),
    ]
    const isUnmanaged = facts.kubeadm.state.adopted !== undefined
    const warnings = [
      cni.warning,
      lacksFailover &&
        'all nodes reach the API through this server alone, and that cannot change later: set api_vip or api_endpoint',
      containerd &&
        !versionProblem &&
        facts.kubeadm.installed !== release &&
        containerdWarning(containerd, release),
      facts.selinux === 'enforcing' &&
        !facts.kubeadm.holds_ports &&
        'SELinux is enforcing, but kubeadm has no policy, and its guide sets the mode permissive',
      (isUnmanaged || runtime !== 'containerd') &&
        Object.keys(input.kubeadm_registries).length > 0 &&
        `registries_config_yaml has no effect on this host: configure ${runtime} yourself`,
      (isUnmanaged || runtime === 'docker') &&
        variables.some((name) => /^(containerd_)?https?_proxy/i.test(name)) &&
        `the runtime of this host does not get the proxy: configure ${runtime} yourself`,
    ]
    const texts = (list: readonly unknown[]) => list.filter((each) => typeof each === 'string')
    return { problems: texts(problems), warnings: texts(warnings) }
  },
)

/** Returns the name of the server being removed if it is this node's API endpoint, otherwise null. */
export const kubeadmLeavingEndpoint = pure(
  ({ facts, kube_removal: removal }: { facts: HostFacts; kube_removal: Removal }) => {
    const { found, state } = facts.kubeadm
    const { api_endpoint: endpoint = found?.endpoint ?? '' } = JSON.parse(state.fixed ?? '{}')
    const address = endpoint.replace(/^\[|\]?:\d+$/g, '')
    return (
      removal.leave.find(({ name, host, addresses }) => [name, host, ...addresses].includes(address))?.name ??
      null
    )
  },
)
