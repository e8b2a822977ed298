import { dirname } from 'node:path'
import { fromYaml, toYaml } from 'tsplay/kit'
import type { Settings } from '../../cluster/types.js'
import { isOn, present, type Read } from './read.js'

/** The default audit rules. They log no request bodies, so the log cannot contain secrets. */
const defaultRules = [
  { level: 'None', nonResourceURLs: ['/healthz*', '/livez*', '/readyz*', '/version'] },
  { level: 'Metadata', omitStages: ['RequestReceived'] },
]

/** Returns the API server's flags, volumes and files for `kubernetes_audit`. */
export function audit(read: Read): { args: Settings; volumes: Settings[]; files?: Settings } {
  if (!isOn(read('kubernetes_audit', false))) return { args: {}, volumes: [] }
  const path = read<string>('audit_log_path', '/var/log/audit/kube-apiserver-audit.log')
  const hostPath = read('audit_log_hostpath', '/var/log/kubernetes/audit')
  const rules = read<unknown>('audit_policy_custom_rules', '') || defaultRules
  return {
    args: {
      'audit-policy-file': '/etc/kubernetes/pki/tsplay/audit.yaml',
      'audit-log-path': path,
      'audit-log-maxage': read('audit_log_maxage', 30),
      'audit-log-maxbackup': read('audit_log_maxbackups', 10),
      'audit-log-maxsize': read('audit_log_maxsize', 100),
    },
    volumes:
      path === '-'
        ? []
        : [
            {
              name: 'audit-logs',
              hostPath,
              mountPath: dirname(path),
              readOnly: false,
              pathType: 'DirectoryOrCreate',
            },
          ],
    files: {
      // As text, because each string in structured data of kubeadm_files would be masked in all output.
      'audit.yaml': toYaml({
        apiVersion: 'audit.k8s.io/v1',
        kind: 'Policy',
        rules: typeof rules === 'string' ? fromYaml(rules) : rules,
      }),
    },
  }
}

export const usesCilium = (read: Read): boolean => read<string>('kube_network_plugin', 'calico') === 'cilium'

/** Returns whether Cilium replaces kube-proxy. Older kubespray releases use the value `strict` instead of true. */
export const ciliumReplacesProxy = (read: Read): boolean =>
  usesCilium(read) && /^(true|strict)$/i.test(String(read('cilium_kube_proxy_replacement', false)))

/** Returns the Cilium chart. Pod subnets come from Kubernetes; without kube-proxy, the chart detects the API address. */
export const ciliumChart = (read: Read): Settings => ({
  name: 'cilium',
  repo: 'https://helm.cilium.io',
  namespace: 'kube-system',
  version: String(read('cilium_version', '1.20.1')).replace(/^v/, ''),
  values: {
    ipam: { mode: 'kubernetes' },
    ...(ciliumReplacesProxy(read) ? { kubeProxyReplacement: true, k8sServiceHost: 'auto' } : {}),
    ...read('cilium_extra_values', {}),
  },
})

/** Returns the virtual IP that kube-vip would assign to the API, if it is enabled. */
export const virtualAddress = (read: Read): string | undefined =>
  isOn(read('kube_vip_enabled', false)) && isOn(read('kube_vip_controlplane_enabled', false))
    ? read('kube_vip_address', undefined)
    : undefined

export function proxyEnvironment(read: Read): Settings | undefined {
  const proxies = present({ http_proxy: read('http_proxy', ''), https_proxy: read('https_proxy', '') })
  if (Object.keys(proxies).length === 0) return undefined
  const noProxyEntries = [read('no_proxy', ''), read('additional_no_proxy', '')].filter(Boolean)
  return present({ ...proxies, no_proxy: noProxyEntries.join(',') })
}
