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
request() {
  curl -fsS --noproxy '*' --globoff --connect-timeout "${request_limit:-30}" --speed-limit 1 --speed-time "${request_limit:-30}" \
    --cacert $pki/ca.crt --cert "${pki%/*}/apiserver-etcd-client.crt" --key "${pki%/*}/apiserver-etcd-client.key" "$@"
}
# Takes the snapshot of a separate member that has a quorum. etcd ends it with its SHA-256.
download() {
  request "$1/health?exclude=NOSPACE" >/dev/null || return
  request -d '{}' "$1/v3/maintenance/snapshot" | sed -n 's/.*"blob": *"\([^"]*\)".*/\1/p' | base64 -d >snapshot
  [ "$(head -c -32 snapshot | sha256sum | cut -c 1-64)" = "$(tail -c 32 snapshot | od -An -v -tx1 | tr -d ' \n')" ]
}
if [ -e /etc/kubernetes/manifests/etcd.yaml ]; then
  kube exec --request-timeout=0 --namespace kube-system "etcd-$2" -- etcdctl --endpoints=https://127.0.0.1:2379 \
    --cacert=$pki/ca.crt --cert=$pki/healthcheck-client.crt --key=$pki/healthcheck-client.key snapshot save "$(manifest_flag etcd data-dir)/tsplay-snapshot"
  mv "$etcd_dir/tsplay-snapshot" snapshot
else
  for endpoint in $(manifest_flag kube-apiserver etcd-servers | tr , ' '); do
    if download "$endpoint"; then break; fi
    rm -f snapshot
  done
  [ -e snapshot ] || { echo 'no member of etcd has sent a snapshot' >&2; exit 1; }
fi
tar -C /etc/kubernetes --exclude=./tmp --exclude=./tsplay/backup/copy -cf kubernetes.tar .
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
