import { defineFacts } from 'tsplay'
import { unprovenFact, unprovenRecord } from 'tsplay/roles/lib/cluster/unproven.js'
import { defaultEtcdDir } from 'tsplay/roles/lib/kubeadm/documents.js'
import { foundNode } from 'tsplay/roles/lib/kubeadm/found.js'
import { type PolicyQueue, policyQueueScript } from 'tsplay/roles/lib/kubeadm/network-policies.js'
import { nodeFilesScript, readTexts } from 'tsplay/roles/lib/kubeadm/node-files.js'
import { resolverScript } from 'tsplay/roles/lib/kubeadm/resolver.js'
import { manifestConflicts, otherManifestsScript } from 'tsplay/roles/lib/kubeadm/static-pods.js'
import type { KubeadmFacts } from 'tsplay/roles/lib/kubeadm/types.js'

/** Gathers `facts.kubeadm`: the state that tsplay recorded on the host, and the host's actual state. Requires root. */
export const kubeadm = defineFacts({
  script: `say kubeadm_missing
for program in curl iptables crictl; do has "$program" || echo "$program"; done
[ -x /opt/cni/bin/bridge ] || [ -x /usr/lib/cni/bridge ] || [ -x /usr/libexec/cni/bridge ] || echo cni
[ -S /run/cri-dockerd.sock ] || echo cri-dockerd
say kubeadm_cni; ls /etc/cni/net.d 2>/dev/null
say kubeadm_containerd; ! has containerd || containerd --version
if [ -e /etc/kubernetes/kubelet.conf ] && ! grep -qs '^role ' /etc/kubernetes/tsplay/state; then
  say kubeadm_files
  (${nodeFilesScript})
fi
if [ -e /etc/kubernetes/kubelet.conf ] || [ -r /etc/kubernetes/tsplay/state ]; then
  say kubeadm_service; systemctl is-active kubelet
  say kubeadm_manifests; ${otherManifestsScript}
  say kubeadm_policies; grep -so '"policyName":"[A-Za-z]*' /var/lib/kubelet/cpu_manager_state /var/lib/kubelet/memory_manager_state
fi
say kubeadm_resolver
${resolverScript}
say kubeadm_queue
${policyQueueScript}
say kubeadm_found
kubeadm_data=$(sed -n 's/^etcd_dir //p' /etc/kubernetes/tsplay/state 2>/dev/null)
[ ! -d "\${kubeadm_data:-${defaultEtcdDir}}/member" ] || echo data
[ ! -r /run/tsplay-kubeadm/lock ] || flock -n /run/tsplay-kubeadm/lock true || echo busy
[ ! -e /var/lib/kubelet/pki/kubelet-server-current.pem ] || echo serving
for file in ${unprovenRecord} ${unprovenRecord}/standby; do [ ! -e "/etc/kubernetes/tsplay/$file" ] || echo "$file"; done
if [ -r /etc/kubernetes/tsplay/state ]; then
  say kubeadm_state; cat /etc/kubernetes/tsplay/state
  say kubeadm_ca; [ ! -e /etc/kubernetes/pki/ca.crt ] || sha256sum </etc/kubernetes/pki/ca.crt
  say kubeadm_kubelet
  cat /etc/systemd/system/kubelet.service.d/20-tsplay.conf /etc/kubernetes/tsplay/kubelet/50-tsplay.conf 2>/dev/null | sha256sum
  say kubeadm_edited
  for file in /etc/kubernetes/tsplay/manifests/*.yaml; do
    [ ! -e "$file" ] || cmp -s "$file" "/etc/kubernetes/manifests/\${file##*/}" || echo "\${file##*/}"
  done
  say kubeadm_staged
  for file in /opt/tsplay-kubeadm/*/*; do echo "\${file#/opt/tsplay-kubeadm/}"; done
fi`,
  parse({ all, first }): KubeadmFacts {
    const state = Object.fromEntries(all('kubeadm_state').map((line) => line.split(/ (.*)/, 2)))
    const markers = all('kubeadm_found')
    const files = all('kubeadm_files')
    const found = files.length > 0 ? foundNode(readTexts(files)) : null
    const role = state.role ?? (found && (found.server ? 'server' : 'agent'))
    const hasBegun = state.joined !== undefined || state.begun !== undefined
    return {
      role,
      installed: state.release ?? found?.release ?? null,
      unit: role ? 'kubelet' : null,
      service: first('kubeadm_service'),
      holds_ports: hasBegun || found !== null,
      state,
      foreign: found !== null,
      found,
      etcd_dir: state.etcd_dir ?? found?.etcd_dir ?? (hasBegun ? defaultEtcdDir : null),
      has_data: found ? found.etcd_dir !== null : markers.includes('data'),
      ...unprovenFact(markers),
      busy: markers.includes('busy'),
      ca: first('kubeadm_ca')?.slice(0, 64) ?? null,
      kubelet_files: first('kubeadm_kubelet')?.slice(0, 64) ?? null,
      edited: all('kubeadm_edited'),
      conflicts: manifestConflicts(all('kubeadm_manifests')),
      policies: Object.fromEntries(
        all('kubeadm_policies').map((line) => /(\w+)_manager_state:.*"(\w*)$/.exec(line)!.slice(1)),
      ),
      has_serving_certificate: markers.includes('serving'),
      resolver: first('kubeadm_resolver') as Required<KubeadmFacts>['resolver'],
      policy_queue: first('kubeadm_queue') as PolicyQueue,
      staged: all('kubeadm_staged'),
      missing: all('kubeadm_missing'),
      cni_files: all('kubeadm_cni').filter((name) => /\.(conf|conflist|json)$/.test(name)),
      containerd: / v?(\d+\.\d+\.\d+)/.exec(first('kubeadm_containerd') ?? '')?.[1] ?? null,
    }
  },
})
