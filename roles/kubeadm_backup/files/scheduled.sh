#!/bin/sh
# Saves a backup in DIRECTORY/TIME, and deletes old backups of the same cluster. The timer tsplay-backup runs it.
# Usage: scheduled.sh DIRECTORY KEEP NODE KUBECTL...
# With BY_DEFAULT, it leaves more of the disk free, marks its backups, and deletes only marked ones.
set -e
home=${0%/*} directory=$1 keep=$2 node=$3
shift 3
kubectl=$*
reserve=5 mark=''
[ -z "${BY_DEFAULT-}" ] || reserve=20 mark=by-default
# shellcheck disable=SC2317 # save.sh calls it
kube() {
  $kubectl "$@"
}
recorded() {
  sed -n "s/^$1 //p" /etc/kubernetes/tsplay/state
}
# check_space PATH KIB PERCENT
check_space() {
  missing=$(df -Pk "$1" | awk -v size="$2" -v reserve="$3" 'NR == 2 { printf "%d", (size + $2 * reserve / 100 - $4 + 1023) / 1024 }')
  [ "$missing" -le 0 ] || { echo "no backup, because $1 needs $missing MiB more free space, so that $3 % stay free" >&2; exit 75; }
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

# For separate etcd hosts, the largest backup stands for the data.
data=$etcd_dir/member/snap/db
size=$({ du -k -- "$data" || du -k -- "$directory"/*/snapshot; } 2>/dev/null | sort -n | awk 'END { print $1 + 0 }')
check_space "$directory" "$size" "$reserve"
[ ! -e "$data" ] || check_space "$data" "$size" 5

trap 'rm -rf -- "$directory/.tsplay-new" "$directory/.tsplay-new.part" "$etcd_dir/tsplay-snapshot"' EXIT
(
  set -- "$directory/.tsplay-new" "$node" "$manifest"
  # shellcheck source=/dev/null
  . "$home/save.sh"
)
check_space "$directory" 0 "$reserve"
cd "$directory"
[ -z "$mark" ] || : >".tsplay-new/$mark"
mv -T .tsplay-new "$(echo "$time" | tr -d :)"

# The new backup always stays, even if the clock is behind.
if [ "$keep" -gt 0 ]; then
  grep -lsF -- "\"ca\":\"$ca\"" ????-??-??T??????Z/manifest.json | grep -vF "$(echo "$time" | tr -d :)" | sort -r |
    while read -r old; do [ ! -e "${old%/*}/$mark" ] || echo "${old%/*}"; done | tail -n "+$keep" | xargs -r rm -rf --
fi

# A slow copy must not hold up other steps on this server.
trap - EXIT
exec 9>&-
[ ! -e "$home/copy/run-command.sh" ] || sh "$home/copy/run-command.sh" "$PWD/$(echo "$time" | tr -d :)"
