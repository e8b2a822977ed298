#!/bin/sh
# Removes the programs, network settings and files that remain after clean.sh.
# Usage: uninstall.sh BIN_DIR
[ ! -e /etc/systemd/system/tsplay-pod-routes.service ] || systemctl disable --now tsplay-pod-routes
[ ! -e /etc/systemd/system/tsplay-backup.timer ] || systemctl disable --now tsplay-backup.timer tsplay-backup.service
rm -f /etc/systemd/system/tsplay-backup.timer /etc/systemd/system/tsplay-backup.service
ip route flush proto 201 || true
for link in /sys/class/net/*; do
  case ${link##*/} in
    cni0 | flannel.1 | flannel-v6.1 | kube-ipvs0 | cali* | vxlan.calico | cilium_* | lxc_health) ip link delete "${link##*/}" || true ;;
  esac
done

# Calico's routes have the protocol 80, or that of BIRD (12). Its pods have ended, so a BIRD that runs is the host's own.
if [ -d /var/lib/calico ] || [ -d /run/calico ]; then
  for family in -4 -6; do
    ip "$family" route flush proto 80 || true
    if is_stopped bird && is_stopped bird6; then ip "$family" route flush proto 12 || true; fi
  done
  while umount -l /run/calico/cgroup 2>/dev/null; do :; done
fi

# Remove the iptables rules of Kubernetes and the pod network. All other rules and their counters are preserved.
chains='KUBE-|CNI-|FLANNEL-|cali-|CILIUM_|OLD_CILIUM_'
rules_pattern="^:($chains)|-[Ajg] ($chains)|--comment \"?(flannel|cali:|tsplay-pods)"
for family in iptables ip6tables; do
  if "$family-save" 2>/dev/null | grep -qE -e "$rules_pattern"; then "$family-save" -c | grep -vE -e "$rules_pattern" | "$family-restore" -c; fi
done
for family in ip ip6; do nft delete table "$family" kube-proxy 2>/dev/null || true; done
nft delete table inet kube-network-policies 2>/dev/null || true
ipset list -n 2>/dev/null | grep -E '^(KUBE-|cali)' | while read -r set; do ipset destroy "$set"; done

# Only Kubernetes uses containerd's k8s.io namespace, so all its images can be removed.
if [ -S /run/containerd/containerd.sock ]; then
  ctr --namespace k8s.io images list --quiet | xargs -r ctr --namespace k8s.io images remove --sync
fi

for link in "$1/kubeadm" "$1/kubelet" "$1/kubectl" /opt/cni/bin/*; do
  case $(readlink "$link" || true) in /opt/tsplay-kubeadm/* | /usr/lib/cni/* | /usr/libexec/cni/*) rm -f -- "$link" ;; esac
  if [ -e "$link.before-tsplay" ] && [ ! -e "$link" ]; then mv -- "$link.before-tsplay" "$link"; fi
done
rm -f /etc/cni/net.d/10-flannel.conflist /etc/cni/net.d/10-calico.conflist /etc/cni/net.d/calico-kubeconfig /etc/cni/net.d/*-cilium.conf* \
  /opt/cni/bin/flannel /opt/cni/bin/calico* /opt/cni/bin/cilium-cni \
  /etc/systemd/system/kubelet.service /etc/systemd/system/kubelet.service.d/20-tsplay.conf /etc/systemd/system/tsplay-pod-routes.service \
  /etc/modules-load.d/tsplay-kubeadm.conf /etc/sysctl.d/90-tsplay-kubeadm.conf /etc/sysctl.d/00-tsplay-inotify.conf /etc/NetworkManager/conf.d/tsplay-kubeadm.conf \
  /etc/crio/crio.conf.d/99-tsplay-kubeadm.conf /etc/systemd/system/*.service.d/tsplay-proxy.conf
for file in /etc/containerd/certs.d/*/hosts.toml; do
  grep -qsx '# Written by tsplay.' "$file" || continue
  rm -- "$file"
  rmdir -- "${file%/*}" 2>/dev/null || true
done
rm -rf --one-file-system /opt/tsplay-kubeadm /var/lib/tsplay-kubeadm /var/lib/calico /var/log/calico /run/calico /run/flannel
for folder in /var/lib/cni /var/log/pods /var/log/containers; do
  [ ! -d "$folder" ] || find "$folder/" -xdev -mindepth 1 -delete
done
[ ! -d /usr/libexec/kubernetes ] || find /usr/libexec/kubernetes -depth -type d -empty -delete
rmdir /var/lib/cni /var/lib/etcd /var/lib/kubelet /var/log/pods /var/log/containers /opt/cni/bin /opt/cni /etc/systemd/system/kubelet.service.d 2>/dev/null || true
systemctl daemon-reload
systemctl reset-failed kubelet tsplay-backup 2>/dev/null || true

# Revert the changes that node_prep and cgroup_driver recorded. Keep files that were edited since, and keep forwarding
# enabled if the host has other bridges.
is_unmodified() {
  [ "$(sha256sum <"$1" | cut -d ' ' -f 1)" = "$2" ]
}
touch /etc/kubernetes/tsplay/host
while read -r kind name value; do
  case $kind in
    sysctl)
      case $name in *forward* | net.bridge.*) if ls -d /sys/class/net/*/bridge >/dev/null 2>&1; then continue; fi ;; esac
      sysctl -q -w "$name=$value" || true
      ;;
    unit) systemctl enable --now "$name" ;;
    made) if is_unmodified "$name" "$value"; then rm -f -- "$name"; fi ;;
    file | boot) if [ -f "$name.before-tsplay" ] && is_unmodified "$name" "$value"; then mv -f -- "$name.before-tsplay" "$name"; fi ;;
  esac
done </etc/kubernetes/tsplay/host

# Delete the state last, so that the next run can finish an interrupted reset.
find /etc/kubernetes/ -xdev -mindepth 1 -delete
rmdir /etc/kubernetes 2>/dev/null || true
rm -rf /run/tsplay-kubeadm
