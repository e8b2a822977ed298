#!/bin/sh
# Prints the keys that all servers share, as a base64-encoded tar archive.
cd /etc/kubernetes/pki || exit 1
set -- ca.crt sa.key sa.pub front-proxy-ca.crt
ls "$@" >/dev/null || exit 1
for file in ca.key front-proxy-ca.key etcd/ca.crt etcd/ca.key encryption.yaml; do
  [ ! -e "$file" ] || set -- "$@" "$file"
done
# The servers share their certificate for a separate etcd.
for file in apiserver-etcd-client.crt apiserver-etcd-client.key; do
  if [ -e "$file" ] && [ ! -e /etc/kubernetes/manifests/etcd.yaml ]; then set -- "$@" "$file"; fi
done
tar -cf - "$@" | base64
