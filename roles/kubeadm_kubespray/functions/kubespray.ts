import { pure } from 'tsplay'
import type { Hosts, HostVars, Settings } from 'tsplay/roles/kube_cluster/lib/types.js'
import { type Read, refusals, translate } from '../lib/translate.js'

type Groups = Readonly<Record<string, Hosts>>

const serversOf = (groups: Groups): Hosts => groups.kube_control_plane ?? groups['kube-master'] ?? []
const agentsOf = (groups: Groups): Hosts => groups.kube_node ?? groups['kube-node'] ?? []
const nodesOf = (groups: Groups): Hosts => [...new Set([...serversOf(groups), ...agentsOf(groups)])]

/**
 * The hosts to translate: none if the inventory has a group of servers. Without either, the pattern of that group, which is an error.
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

/** Variables of connections, of the run, and of tsplay's roles. */
const others = new RegExp(
  `^(${[
    '(ansible|inventory|playbook|role|tsplay|k3s|firewall|preflight|node_prep|container_runtime|cgroup_driver|api)(_.*)?',
    'kubeadm_(?!certificate_key|patches_dir|feature_gates|upload|join|init|upgrade).*',
    'groups?(_names)?|hostvars|vars|facts|omit|environment|play_hosts|distribution|airgap_dir|cluster_(?!name$).*|manage_firewall|kubeconfig',
  ].join('|')})$`,
)

/** The arguments of add_host for each node, the settings that are refused, and those that have no effect. */
export const kubeadmFromKubespray = pure(
  ({ groups, hostvars }: { groups: Groups; hostvars: HostVars<Settings> }) => {
    const used = new Set<string>()
    const reader =
      (host: string): Read =>
      (name, fallback) => {
        used.add(name)
        return (hostvars[host]![name] ?? fallback) as typeof fallback
      }
    const nodes = nodesOf(groups)
    const hosts = nodes.map((name) => {
      // A variable of tsplay in the inventory wins.
      const added = Object.entries(translate(name, reader(name))).filter(
        ([key]) =>
          key === 'distribution' ||
          [key, key.replace(/^cluster_/, 'k3s_')].every((each) => hostvars[name]![each] === undefined),
      )
      return { name, ...Object.fromEntries(added) }
    })
    const problems = [...new Set(nodes.flatMap((name) => refusals(reader(name))))]
    const servers = serversOf(groups)
    if ((groups.etcd ?? servers).toSorted().join() !== servers.toSorted().join())
      problems.push('the group etcd differs from kube_control_plane: give both the same hosts')
    const etcd = reader(servers[0]!)('etcd_deployment_type', 'host' as string)
    const defined = new Set(nodes.flatMap((name) => Object.getOwnPropertyNames(hostvars[name])))
    const unused = [...defined].filter((name) => !used.has(name) && !others.test(name)).sort()
    const warnings = [
      ...(etcd === 'kubeadm'
        ? []
        : [`warning: etcd_deployment_type ${etcd} has no effect: etcd runs in static pods on the servers`]),
      ...(unused.length === 0
        ? []
        : [`warning: these variables of the inventory do not configure the cluster: ${unused.join(', ')}`]),
    ]
    return { hosts, problems, warnings }
  },
)
