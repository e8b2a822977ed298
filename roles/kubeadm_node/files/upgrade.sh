#!/bin/sh
# Usage: upgrade.sh apply RELEASE --yes | node
# After an interrupted run, the only control plane may still be restarting.
wait_until 'the API is ready' kubectl --kubeconfig /etc/kubernetes/admin.conf "--request-timeout=${request_limit:?}s" get --raw /readyz
wait_for_leaders
forget_manifests
earlier_backups=$(echo /etc/kubernetes/tmp/kubeadm-backup-etcd-*)
# kubeadm first runs a Job, and waits only 15 s for it. A slow kubelet, or one that has not reconnected to the API yet, needs longer.
attempt=1
until upgrade "$@"; do
  tail -n 8 /run/tsplay-kubeadm/log | grep -q 'ERROR CreateJob' || exit 1
  [ "$((attempt += 1))" -le 5 ] || exit 1
done
wait_for_components
wait_for_leaders
keep_manifests
# Delete kubeadm's etcd backups of this upgrade: they are large, and inconsistent because etcd was running during the copy.
for backup in /etc/kubernetes/tmp/kubeadm-backup-etcd-*; do
  case " $earlier_backups " in *" $backup "*) ;; *) rm -rf -- "$backup" ;; esac
done
