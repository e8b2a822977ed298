#!/bin/sh
# Saves SQLite and its token in SERVER_DIR/tsplay/scheduled-TIME-VERSION, and then deletes old backups. The timer tsplay-backup runs it.
# Usage: scheduled.sh SERVER_DIR KEEP SECONDS K3S
# With BY_DEFAULT, it leaves more of the disk free, marks its backups, and deletes only marked ones.
set -e
home=${0%/*} server=$1 keep=$2 limit=$3 k3s=$4 missed=backup
reserve=5 mark=''
[ -z "${BY_DEFAULT-}" ] || reserve=20 mark=by-default
fail() { echo "no $missed, because $1" >&2; exit "${2:-1}"; }
check_token() {
  [ ! -e /etc/rancher/k3s/.tsplay-restore ] || fail 'a restore is unfinished'
  if [ -e "$server/.tsplay-token-before" ] || ! cmp -s "$server/token" .scheduled.part/token; then fail 'the token is being changed'; fi
}
grep -q '[^[:space:]]' "$server/token" || fail "$server/token is empty"
umask 077
mkdir -p -- "$server/tsplay"
cd -- "$server/tsplay"
rm -rf .scheduled.part

# check_space EXIT_STATUS. The kubelet of k3s evicts pods below 5 % of free space.
check_space() {
  size=$(du -kc -- "$server"/db/state.db* | awk 'END { print $1 }')
  missing=$(df -Pk . | awk -v size="$size" -v reserve="$reserve" 'NR == 2 { printf "%d", (size + $2 * reserve / 100 - $4 + 1023) / 1024 }')
  [ "$missing" -le 0 ] || fail "$server needs $missing MiB more free space, so that $reserve % stay free" "$1"
}
check_space 75

name=scheduled-$(date +%s)-$("$k3s" --version | awk 'NR == 1 { print $3 }')
trap 'rm -rf .scheduled.part' EXIT
trap 'exit 143' TERM
mkdir .scheduled.part
cat -- "$server/token" >.scheduled.part/token
check_token
sh "$home/copy-sqlite.sh" "$server/db/state.db" .scheduled.part/db "$limit"
check_token
sync -d .scheduled.part/token .scheduled.part/db/state.db
[ -z "$mark" ] || : >".scheduled.part/$mark"
mv -T .scheduled.part "$name"

# The new backup always stays, even if the clock is behind.
if [ "$keep" -gt 0 ]; then
  printf '%s\n' scheduled-*/"$mark" | cut -d / -f 1 | grep -E '^scheduled-[0-9]{10}-v.*[0-9]$' | grep -vxF "$name" | sort -r | tail -n "+$keep" |
    while read -r old; do mv -T -- "$old" .scheduled.part && rm -rf .scheduled.part; done
fi

[ -e "$home/copy/run-command.sh" ] || exit 0
missed='copy for cluster_backup_command'
check_space 1
exported=$(sh "$home/export.sh" "$server" "$name" "$PWD/.scheduled.part")
sh "$home/copy/run-command.sh" "$exported"
