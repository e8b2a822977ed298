#!/bin/sh
# Saves a backup in DIRECTORY/TIME, and deletes old backups of the same cluster. The timer tsplay-backup runs it.
# Usage: scheduled.sh DIRECTORY KEEP NODE KUBECTL...
set -e
home=${0%/*} directory=$1 keep=$2 node=$3
shift 3
kubectl=$*
# shellcheck disable=SC2317 # save.sh calls it
kube() {
  $kubectl "$@"
}
recorded() {
  sed -n "s/^$1 //p" /etc/kubernetes/tsplay/state
}
umask 077
mkdir -p /run/tsplay-kubeadm "$directory"
exec 9>/run/tsplay-kubeadm/lock
flock 9
[ -z "$(recorded begun)" ] || { echo "no backup, because the step $(recorded begun) is unfinished" >&2; exit 1; }

# An upgrade or a restore changes these values without a new schedule.
ca=$(sed -n '/BEGIN/,/END/{/-----/!p;/END/q}' /etc/kubernetes/pki/ca.crt | base64 -d | sha256sum | cut -c 1-64)
time=$(date -u +%Y-%m-%dT%H:%M:%SZ)
manifest=$(printf '{%s,"identity":{"ca":"%s","related":[]}},"time":"%s","version":"%s","settings":%s}' \
  "$(cat "$home/manifest-head")" "$ca" "$time" "$(recorded api_release)" "$(recorded fixed)")
etcd_dir=$(recorded etcd_dir)
export etcd_dir

trap 'rm -rf -- "$directory/.tsplay-new.part" "$etcd_dir/tsplay-snapshot"' EXIT
(
  set -- "$directory/.tsplay-new" "$node" "$manifest"
  # shellcheck source=/dev/null
  . "$home/save.sh"
)
cd "$directory"
mv -T .tsplay-new "$(echo "$time" | tr -d :)"

# The new backup always stays, even if the clock is behind.
if [ "$keep" -gt 0 ]; then
  grep -lsF -- "\"ca\":\"$ca\"" ????-??-??T??????Z/manifest.json | grep -vF "$(echo "$time" | tr -d :)" | sort -r | tail -n "+$keep" |
    while read -r old; do rm -rf -- "${old%/*}"; done
fi

# A slow copy must not hold up other steps on this server.
trap - EXIT
exec 9>&-
[ ! -e "$home/copy/run-command.sh" ] || sh "$home/copy/run-command.sh" "$PWD/$(echo "$time" | tr -d :)"
