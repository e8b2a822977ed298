#!/bin/sh
# Prints the keys that all servers share, as a base64-encoded tar archive.
cd /etc/kubernetes/pki || exit 1
set -- ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key
ls "$@" >/dev/null || exit 1
for file in etcd/ca.crt etcd/ca.key encryption.yaml; do
  [ ! -e "$file" ] || set -- "$@" "$file"
done
tar -cf - "$@" | base64
