import { pure } from 'tsplay'
import type { Hosts, HostVars, Settings } from 'tsplay/roles/lib/cluster/types.js'
import { agentsOf, type Groups, serversOf } from 'tsplay/roles/lib/inventory/kubespray/groups.js'
import type { Read } from 'tsplay/roles/lib/inventory/kubespray/read.js'
import { differences, refusals } from 'tsplay/roles/lib/inventory/kubespray/refusals.js'
import { translate } from 'tsplay/roles/lib/inventory/kubespray/translate.js'
import { unusedVariables } from 'tsplay/roles/lib/inventory/kubespray/unused.js'
import { isKubesprayVariable } from 'tsplay/roles/lib/inventory/kubespray/variables.js'

const nodesOf = (groups: Groups): Hosts => [...new Set([...serversOf(groups), ...agentsOf(groups)])]

/**
 * Returns the nodes of a kubespray inventory, or an empty list if the inventory already has tsplay's server group.
 * For any other inventory, returns the name of the missing server group, so that the play fails with an unknown host pattern.
 * `server_group` must come from the inventory, not from the defaults of a role.
 */
export const kubeadmKubesprayHosts = pure(
  (input: { groups: Groups; server_group?: string; hostvars: HostVars<{ distribution?: unknown }> }) => {
    const { groups, server_group: group = 'server' } = input
    if (groups[group] !== undefined) return []
    const [first] = serversOf(groups)
    const isKubespray =
      first !== undefined && group === 'server' && input.hostvars[first]!.distribution !== 'k3s'
    return isKubespray ? nodesOf(groups) : group
  },
)

export const kubeadmKubesprayGroups = pure(({ groups }: { groups: Groups }) =>
  nodesOf(groups).map((name) => ({
    name,
    groups: [
      'k8s_cluster',
      ...(serversOf(groups).includes(name) ? ['server', 'kube_control_plane'] : []),
      ...(agentsOf(groups).includes(name) ? ['agent', 'kube_node'] : []),
    ],
  })),
)

/** Matches the variables of tsplay whose names begin like those of kubespray. */
const ownPattern = new RegExp(
  `^(${[
    'kubeadm_(version|pod_(network|subnet)|service_subnet|dns_domain|image_repository|listen_port|(cluster|proxy|kubelet)_config)',
    'kubeadm_(kubelet_args|patches|files|encrypt_secrets|schedulable|hostname|advertise_address|ignore_preflight_errors|timeout)',
    'kubeadm_(install|bin_dir|mirror|package_repository|network_(manifest|policy|policy_image)|calico_vxlan_mode|helm(_version|_sha256|_mirror)?|mode)',
    'kubeadm_(backup_(schedule|retention|host_dir)|external_ca|etcd_(group|version|mirror|args))',
    '(containerd|crio)_packages|containerd_cni_(bin|conf)_dir',
  ].join('|')})$`,
)
/** The variables that a command passes to playbooks/parts/converge.yaml. */
const requestPattern = /^kube_(operation|applies|skip_sizes|skip_except)$/

/** Translates a kubespray inventory. Returns the add_host arguments for each node, the problems, and the warnings. */
export const kubeadmFromKubespray = pure(
  (input: { groups: Groups; hostvars: HostVars<object>; configures?: boolean }) => {
    const { groups } = input
    const hostvars = input.hostvars as HostVars<Settings>
    const used = new Set<string>()
    const reader =
      (host: string): Read =>
      (name, fallback) => {
        used.add(name)
        return (hostvars[host]![name] ?? fallback) as typeof fallback
      }
    const nodes = nodesOf(groups)
    const hosts = nodes.map((name) => {
      // A tsplay variable in the inventory takes precedence over the translated value.
      const added = Object.entries(translate(name, reader(name))).filter(
        ([key]) => key === 'distribution' || hostvars[name]![key] === undefined,
      )
      // Up to v2.26, kubespray's sample inventory sets kubeadm_patches to a mapping that disables patches.
      const hasList = Array.isArray(hostvars[name]!.kubeadm_patches ?? [])
      return { name, ...Object.fromEntries(added), ...(hasList ? {} : { kubeadm_patches: [] }) }
    })
    const problems = [...new Set(nodes.flatMap((name) => refusals(reader(name))))]
    const servers = serversOf(groups)
    const { etcd = servers } = groups
    // kubespray often has two servers and three etcd members. With two members, etcd would tolerate no failure.
    const recommendedHosts = servers.length % 2 === 0 && etcd.length % 2 === 1 ? etcd : servers
    const isSeparate = etcd.length > 0 && !etcd.some((host) => nodes.includes(host))
    if (!isSeparate && etcd.toSorted().join() !== servers.toSorted().join())
      problems.push(
        `the group etcd differs from kube_control_plane, and has nodes: give both groups the hosts ${recommendedHosts.join(', ')}, or give etcd only separate hosts. ` +
          'For an etcd that you run yourself, remove the group, and set etcd.external in kubeadm_cluster_config',
      )
    const differenceWarnings = differences(reader(servers[0]!), isSeparate)
    const unused = nodes.map((host) => {
      const declared = [hostvars[host]!.tsplay_own_names].flat()
      const names = Object.getOwnPropertyNames(hostvars[host]).filter(
        (name) =>
          !used.has(name) &&
          isKubesprayVariable(name) &&
          !ownPattern.test(name) &&
          !requestPattern.test(name) &&
          !declared.includes(name),
      )
      return unusedVariables(names, hostvars[host]!)
    })
    const unusedWarning = (text: string, kind: 'features' | 'settings') => {
      const names = [...new Set(unused.flatMap((each) => each[kind]))].sort()
      return names.length === 0 ? [] : [`${text}: ${names.join(', ')}`]
    }
    const ignored = [
      ...unusedWarning('these features are on, but tsplay does not install them', 'features'),
      ...unusedWarning('these variables of the inventory do not configure the cluster', 'settings'),
    ]
    if (input.configures)
      problems.push(...ignored.map((text) => `${text}. Delete them, or list them in tsplay_own_names`))
    return {
      hosts,
      problems,
      warnings: [...(input.configures ? [] : ignored), ...differenceWarnings].map(
        (text) => `warning: ${text}`,
      ),
    }
  },
)
