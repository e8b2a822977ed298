#!/bin/sh
# Saves an etcd snapshot and /etc/kubernetes on the server. A restore also needs the CAs and the encryption key for Secrets.
# Usage: save.sh DIRECTORY NODE MANIFEST
: "${etcd_dir:?}"
umask 077
pki=/etc/kubernetes/pki/etcd
rm -rf -- "$1.part"
mkdir -p "$1.part"
cd "$1.part" || exit
# manifest_flag COMPONENT NAME: prints the value of a flag in the component's manifest.
manifest_flag() {
  tr -d "\"'" <"/etc/kubernetes/manifests/$1.yaml" | sed -n "s/^ *- --$2=\([^ ]*\).*/\1/p" | tail -n 1
}
kube exec --request-timeout=0 --namespace kube-system "etcd-$2" -- etcdctl --endpoints=https://127.0.0.1:2379 \
  --cacert=$pki/ca.crt --cert=$pki/healthcheck-client.crt --key=$pki/healthcheck-client.key snapshot save "$(manifest_flag etcd data-dir)/tsplay-snapshot"
mv "$etcd_dir/tsplay-snapshot" snapshot
tar -C /etc/kubernetes --exclude=./tmp -cf kubernetes.tar .
key=$(manifest_flag kube-apiserver encryption-provider-config)
case $key in
  '' | /etc/kubernetes/*) ;;
  *) [ ! -e "$key" ] || tar -C / -rhf kubernetes.tar "${key#/}" ;;
esac
printf '%s\n' "$3" >manifest.json
sha256sum manifest.json snapshot kubernetes.tar >SHA256SUMS
sync
rm -rf -- "$1"
mv -- "$1.part" "$1"
