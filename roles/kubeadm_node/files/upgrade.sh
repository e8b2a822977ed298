#!/bin/sh
# upgrade.sh apply RELEASE --yes | node
forget_manifests
upgrade "$@"
wait_for_components
wait_for_leader
keep_manifests
# kubeadm's copies of a running etcd are large, and not consistent.
rm -rf /etc/kubernetes/tmp/kubeadm-backup-etcd-*
