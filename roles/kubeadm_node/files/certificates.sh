#!/bin/sh
# Prints each certificate after a line "== PATH". Private keys are never printed.
for file in /etc/kubernetes/pki/*.crt /etc/kubernetes/pki/etcd/*.crt /var/lib/kubelet/pki/kubelet-client-current.pem; do
  [ -f "$file" ] || continue
  echo "== $file"
  sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p' "$file"
done
for file in /etc/kubernetes/*.conf; do
  [ -f "$file" ] || continue
  echo "== $file"
  sed -n 's/^ *client-certificate-data: //p' "$file" | base64 -d
done
