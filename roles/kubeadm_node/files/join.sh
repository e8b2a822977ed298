#!/bin/sh
# Usage: join.sh IGNORED_CHECKS
systemctl daemon-reload
systemctl enable kubelet
# kubeadm creates this directory only on servers. Without it, the kubelet logs an error every second.
mkdir -p /etc/kubernetes/manifests
install_signed
kubeadm join --config /etc/kubernetes/tsplay/join.yaml "--ignore-preflight-errors=$1"
rm -f /run/tsplay-kubeadm/bootstrap.conf
wait_for_components
keep_manifests
