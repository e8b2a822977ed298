#!/bin/sh
# A stopped kubelet leaves its pods running, so the control plane ends first.
running=$(components)
forget_manifests
for component in $running; do rm -f "/etc/kubernetes/manifests/$component.yaml"; done
for component in etcd kube-scheduler kube-controller-manager kube-apiserver; do
  # Without etcd, the API server would wait for its time limit.
  [ "$component" != kube-apiserver ] || for process in $(process_of "$component"); do kill -9 "$process" || true; done
  wait_until "$component has ended" is_stopped "$component"
done
systemctl stop kubelet
# The restored node may have another network. No pod may start before that is known.
rm -f /etc/cni/net.d/10-tsplay.conflist
