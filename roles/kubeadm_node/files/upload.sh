#!/bin/sh
# Usage: upload.sh [coredns] [kube-proxy] [restart]
phase upload-config kubeadm
for word; do
  if [ "$word" = restart ]; then kube rollout restart --namespace kube-system daemonset/kube-proxy; else phase addon "$word"; fi
done
