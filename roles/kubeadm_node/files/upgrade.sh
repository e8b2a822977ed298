#!/bin/sh
# upgrade.sh apply RELEASE --yes | node
# After an interruption, the only API server may still restart.
wait_until 'the API is ready' kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=10s get --raw /readyz
forget_manifests
upgrade "$@"
wait_for_components
wait_for_leader
keep_manifests
# kubeadm's copies of a running etcd are large, and not consistent.
rm -rf /etc/kubernetes/tmp/kubeadm-backup-etcd-*
