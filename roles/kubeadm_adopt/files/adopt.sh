#!/bin/sh
# Backs up the files and ConfigMaps that later steps replace.
# Usage: adopt.sh CONFIGURATION
kept=/var/lib/tsplay-kubeadm/before-adoption
umask 077
if [ ! -d $kept ]; then
  rm -rf $kept.part
  mkdir -p $kept.part
  for file in /etc/kubernetes/manifests /etc/kubernetes/pki/apiserver.* /etc/kubernetes/pki/etcd/server.* /etc/kubernetes/pki/etcd/peer.* \
    /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env; do
    [ ! -e "$file" ] || cp -a --parents "$file" $kept.part/
  done
  if [ -n "$(components)" ]; then
    kube get configmap --namespace kube-system --ignore-not-found --output yaml kubeadm-config kubelet-config kube-proxy coredns \
      >$kept.part/configmaps.yaml
  fi
  mv $kept.part $kept
fi
keep_manifests

# Update the kubeadm-config ConfigMap: joins and upgrades read it, and it may lack the endpoint and the manifest edits.
[ -n "$1" ] || exit 0
printf '%s' "$1" >/etc/kubernetes/tsplay/init.yaml
phase upload-config kubeadm
