#!/bin/sh
# Usage: join.sh IGNORED_CHECKS
systemctl daemon-reload
systemctl enable kubelet
kubeadm join --config /etc/kubernetes/tsplay/join.yaml "--ignore-preflight-errors=$1"
rm -f /run/tsplay-kubeadm/bootstrap.conf
wait_for_components
keep_manifests
