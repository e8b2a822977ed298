import type { Finding } from 'tsplay'
import { bool } from 'tsplay/kit'
import { type Cluster, noEffect } from './cluster.js'
import { settingsOfK3s } from './components.js'

function lacksKubeProxy(server: string, cluster: Cluster): boolean {
  const read = (name: string): unknown => cluster.settingOf(server, name)?.value
  const isDisabled =
    cluster.distribution === 'kubeadm'
      ? (Object(read('kubeadm_cluster_config')).proxy?.disabled ?? read('kube_proxy_remove'))
      : settingsOfK3s(server, cluster)['disable-kube-proxy']
  return bool.safeParse(isDisabled).data === true
}

/** Warns that a replacement of kube-proxy may bypass the rules of the ingress. */
export function ingressFindings(cluster: Cluster): Finding[] {
  const { settings, firstServer } = cluster
  const at = settings.find(({ name, value }) => name === 'firewall_web_enforce' && bool.safeParse(value).data)
  if (!at || firstServer === undefined || !lacksKubeProxy(firstServer, cluster)) return []
  return [
    noEffect(
      at,
      `'${at.name}' may not restrict the ingress: kube-proxy is off, and a replacement with eBPF bypasses the firewall`,
      'also restrict the ingress with a policy of your network plugin',
    ),
  ]
}
