#!/bin/sh
# Backs up the files and ConfigMaps that later steps replace.
# Usage: adopt.sh CONFIGURATION
backup_dir=/var/lib/tsplay-kubeadm/before-adoption
umask 077
if [ ! -d $backup_dir ]; then
  rm -rf $backup_dir.part
  mkdir -p $backup_dir.part
  for file in /etc/kubernetes/manifests /etc/kubernetes/pki/apiserver.* /etc/kubernetes/pki/etcd/server.* /etc/kubernetes/pki/etcd/peer.* \
    /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env; do
    [ ! -e "$file" ] || cp -a --parents "$file" $backup_dir.part/
  done
  if [ -n "$(components)" ]; then
    kube get configmap --namespace kube-system --ignore-not-found --output yaml kubeadm-config kubelet-config kube-proxy coredns \
      >$backup_dir.part/configmaps.yaml
  fi
  mv $backup_dir.part $backup_dir
fi
keep_manifests

# Update the kubeadm-config ConfigMap: joins and upgrades read it, and it may lack the endpoint and the manifest edits.
[ -n "$1" ] || exit 0
printf '%s' "$1" >/etc/kubernetes/tsplay/init.yaml
phase upload-config kubeadm
