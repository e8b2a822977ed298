#!/bin/sh
# Prints whether a restored datastore needs secrets-encryption, as true or false: encryption.sh DATA_DIR etcd|sqlite
server=$1/server
export LC_ALL=C
if [ "$2" = etcd ]; then set -- "$server/db/etcd/member/snap/db"; else set -- "$server"/db/state.db*; fi
if [ ! -s "$1" ] || [ ! -r "$1" ]; then
  echo "$1 cannot be read" >&2
  exit 1
fi

# The value of a Secret follows its key. If k3s has encrypted it, it begins with the names of the cipher and of the key.
has_encrypted_secret() {
  cat -- "$@" | tr -cs 'a-z0-9/:.-' '\n' | grep -A 12 /registry/secrets/ | grep -qE 'k8s:enc:(aescbc|secretbox):v1:(aescbc|secretbox)key'
}
# After `k3s secrets-encrypt disable`, the cluster has keys but does not use them. k3s never generates such a file by itself.
has_unused_keys() {
  [ -s "$server/cred/encryption-config.json" ] && tr -d ' \n' <"$server/cred/encryption-config.json" | grep -q '"providers":\[{"identity"'
}
if has_encrypted_secret "$@" 2>/dev/null || has_unused_keys; then echo true; else echo false; fi
