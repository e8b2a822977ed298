#!/bin/sh
# Restores the snapshot into a new etcd data directory, using a static pod.
# Usage: unpack.sh POD
manifest=/etc/kubernetes/manifests/tsplay-restore.yaml
: "${etcd_dir:?}"
trap 'rm -f "$manifest" "$etcd_dir/tsplay-snapshot"' EXIT
tar -tf "$etcd_dir/tsplay-keys.tar" ./pki/ca.crt ./pki/sa.key ./pki/etcd/ca.crt
[ ! -e /etc/kubernetes/pki/ca.key ] || tar -tf "$etcd_dir/tsplay-keys.tar" ./pki/ca.key ./pki/etcd/ca.key
rm -rf "$etcd_dir/tsplay-restored" /var/log/pods/kube-system_tsplay-restore-*

# Make the manifest unique, or the kubelet would treat the pod of an earlier attempt as this one.
printf '%s\n' "$1" | sed "s/ATTEMPT/at-$(date +%s)/" >/etc/kubernetes/tsplay/restore.yaml
mv /etc/kubernetes/tsplay/restore.yaml "$manifest"
restore_log() {
  cat /var/log/pods/kube-system_tsplay-restore-*/restore/*.log
}
restore_finished() {
  restore_log | grep -qE 'restored snapshot|Error: |panic'
}
wait_until 'the snapshot is unpacked' restore_finished
restore_log | tail -n 4
restore_log | grep -q 'restored snapshot'
