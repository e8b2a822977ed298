/** A variable of another k3s playbook. */
interface ForeignVariable {
  /** The variable's name, or a pattern that matches several names. */
  readonly name: string | RegExp
  /** The equivalent in tsplay. */
  readonly instead: string
}

/**
 * Variables from techno-tim's and PyratLabs' playbooks and from older k3s-ansible releases that have no effect in tsplay.
 * Variables with an exact equivalent are not listed: roles/k3s_cluster/defaults/main.yaml uses them as defaults.
 */
const foreignVariables: readonly ForeignVariable[] = [
  {
    name: 'apiserver_endpoint',
    instead: 'api_endpoint, and a manifest in extra_manifests that provides this address, such as kube-vip',
  },
  {
    name: /^kube_vip_/,
    instead: 'a manifest of kube-vip in extra_manifests, and its address as api_endpoint',
  },
  {
    name: /^metal_lb_/,
    instead: 'the ServiceLB of k3s (k3s_servicelb), or a manifest of MetalLB in extra_manifests',
  },
  {
    name: /^(calico|cilium)_/,
    instead:
      'flannel-backend: none in server_config_yaml, and the manifests of the network plugin in extra_manifests',
  },
  { name: /^k3s_(server|agent)_(pod_)?manifests_(urls|templates)$/, instead: 'extra_manifests' },
  { name: /^k3s_(server|agent)_config_yaml_d_files$/, instead: 'server_config_yaml and agent_config_yaml' },
  { name: 'k3s_control_node', instead: 'the group server' },
  {
    name: 'k3s_etcd_datastore',
    instead: 'cluster-init: true in server_config_yaml; with several servers, etcd is the default',
  },
  { name: 'kube_status_result', instead: 'the playbooks stop.yaml, start.yaml and reset.yaml' },
  { name: 'k3s_airgap', instead: 'airgap_dir' },
  { name: 'k3s_github_url', instead: 'k3s_mirror' },
  { name: 'k3s_api_url', instead: 'k3s_channel_url' },
  { name: 'k3s_service_env_file', instead: 'extra_service_envs' },
  { name: /^proxmox_lxc_/, instead: 'nothing: prepare the containers yourself' },
  { name: 'copy_kubeconfig', instead: 'kubeconfig, the path of a file on the controller' },
]

/** Returns the unsupported variables among `names`, each mapped to its tsplay equivalent. */
export function unusedVariables(names: Iterable<string>): Readonly<Record<string, string>> {
  const found = [...names].sort().flatMap((name) => {
    const known = foreignVariables.find((each) =>
      typeof each.name === 'string' ? each.name === name : each.name.test(name),
    )
    return known === undefined ? [] : [[name, known.instead] as const]
  })
  return Object.fromEntries(found)
}

/** Formats one warning for all unsupported variables, grouped by equivalent. */
export function unusedVariablesText(unused: Readonly<Record<string, string>>): string {
  const replacements = new Set(Object.values(unused))
  const parts = [...replacements].map((text) => {
    const names = Object.keys(unused).filter((name) => unused[name] === text)
    return `${names.join(', ')} (instead: ${text})`
  })
  return `these variables belong to other playbooks and have no effect: ${parts.join('; ')}`
}
