import type { Finding, Setting } from 'tsplay'
import { bool } from 'tsplay/kit'
import { restricts } from '../cluster/ports.js'
import { type Cluster, refusal } from './cluster.js'
import { settingsOfK3s } from './components.js'

function lacksKubeProxy(server: string, cluster: Cluster): boolean {
  const read = (name: string): unknown => cluster.settingOf(server, name)?.value
  const isDisabled =
    cluster.distribution === 'kubeadm'
      ? (Object(read('kubeadm_cluster_config')).proxy?.disabled ?? read('kube_proxy_remove'))
      : settingsOfK3s(server, cluster)['disable-kube-proxy']
  return bool.safeParse(isDisabled).data === true
}

/** Returns why a list of sources would not restrict, and the remedy. */
function listProblem({ name, hosts }: Setting, cluster: Cluster): [string, string] | undefined {
  const { firstServer, settingOf } = cluster
  if (hosts.some((host) => bool.safeParse(settingOf(host, 'manage_firewall')?.value).data === false))
    return ['manage_firewall is false', 'delete one of the two settings']
  if (name === 'firewall_api_from' || firstServer === undefined || !lacksKubeProxy(firstServer, cluster))
    return undefined
  return [
    'kube-proxy is off, and a replacement with eBPF bypasses the firewall',
    'set it to [any], and restrict the ports with a policy of your network plugin',
  ]
}

/** Refuses the lists of sources that cannot be enforced. Commands that do not configure the cluster only warn. */
export function ingressFindings(cluster: Cluster): Finding[] {
  const { settings, settingOf, run } = cluster
  const found = settings.flatMap((at) => {
    if (!/^firewall_(api|web|node_ports)_from$/.test(at.name) || !restricts(at.value)) return []
    const hosts = at.hosts.filter((host) => settingOf(host, at.name) === at)
    const [cause, hint] = (hosts.length > 0 && listProblem({ ...at, hosts }, cluster)) || []
    return cause ? refusal(at, `'${at.name}' cannot be enforced: ${cause}`, hint) : []
  })
  return found.map((finding) => (run.configures ? finding : { ...finding, severity: 'warning' }))
}
