#!/bin/sh
# Stop the control plane before the kubelet, because a stopped kubelet leaves its pods running.
running=$(components)
forget_manifests
for component in $running; do rm -f "/etc/kubernetes/manifests/$component.yaml"; done
for component in etcd kube-scheduler kube-controller-manager kube-apiserver; do
  # Kill the API server: without etcd, its shutdown would hang until the timeout.
  [ "$component" != kube-apiserver ] || for process in $(process_of "$component"); do kill -9 "$process" || true; done
  wait_until "$component has ended" is_stopped "$component"
done
systemctl stop kubelet
# The node may have a different pod subnet after the restore, so no pod may start until that subnet is known.
rm -f /etc/cni/net.d/10-tsplay.conflist
{ ip -4 -o address show dev cni0 && ip -4 route show dev cni0; } >/run/tsplay-kubeadm/former-subnet 2>/dev/null || true
# flannel writes its file only at its start, and the kubelet starts it again.
if [ -n "$(process_of flanneld)" ]; then
  rm -f /run/flannel/subnet.env
  for process in $(process_of flanneld); do kill -9 "$process" || true; done
fi
