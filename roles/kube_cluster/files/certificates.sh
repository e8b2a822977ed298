#!/bin/sh
# Prints each certificate after a line "== PATH", and no key.
# Usage: certificates.sh k3s|kubeadm DATA_DIR
case $1 in
  k3s) set -- "$2"/server/tls/*.crt "$2"/server/tls/etcd/*.crt "$2"/agent/*.crt ;;
  *) set -- /etc/kubernetes/pki/*.crt /etc/kubernetes/pki/etcd/*.crt /etc/kubernetes/*.conf ;;
esac
for file; do
  [ -f "$file" ] || continue
  printf '\n== %s\n' "$file"
  case $file in
    *.conf) sed -n 's/^ *client-certificate-data: //p' "$file" | base64 -d ;;
    *) sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p' "$file" ;;
  esac
done
exit 0
