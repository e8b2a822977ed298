import { defineFacts } from 'tsplay'
import type { KubeadmFacts } from '../lib/types.js'

/** `facts.kubeadm`: what tsplay has recorded on the host, and what the host really has. Only root can read it. */
export const kubeadm = defineFacts({
  script: `say kubeadm_missing
for program in curl iptables; do has "$program" || echo "$program"; done
[ -x /opt/cni/bin/bridge ] || [ -x /usr/lib/cni/bridge ] || [ -x /usr/libexec/cni/bridge ] || echo cni
[ -S /run/cri-dockerd.sock ] || echo cri-dockerd
say kubeadm_found
[ ! -e /etc/kubernetes/kubelet.conf ] || echo kubeconfig
[ ! -d /var/lib/etcd/member ] || echo data
if [ -r /etc/kubernetes/tsplay/state ]; then
  [ ! -e /run/tsplay-kubeadm/lock ] || flock -n /run/tsplay-kubeadm/lock true || echo busy
  say kubeadm_state; cat /etc/kubernetes/tsplay/state
  say kubeadm_service; systemctl is-active kubelet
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
    const found = all('kubeadm_found')
    return {
      role: state.role ?? null,
      installed: state.release ?? null,
      unit: state.role ? 'kubelet' : null,
      service: first('kubeadm_service'),
      holds_ports: state.joined !== undefined || state.begun !== undefined,
      state,
      foreign: found.includes('kubeconfig') && !state.role,
      has_data: found.includes('data'),
      busy: found.includes('busy'),
      ca: first('kubeadm_ca')?.slice(0, 64) ?? null,
      kubelet_files: first('kubeadm_kubelet')?.slice(0, 64) ?? null,
      edited: all('kubeadm_edited'),
      staged: all('kubeadm_staged'),
      missing: all('kubeadm_missing'),
    }
  },
})
