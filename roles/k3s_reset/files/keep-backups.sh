#!/bin/sh
# Copies backups out of the data directory, with the tokens that decrypt them. On one file system, that needs no space.
# Usage: keep-backups.sh SERVER_DIR TARGET_DIR [PATH PATH_IN_TARGET]...
set -e
server=$1 target=$2
shift 2
umask 077
keep() {
  [ -e "$1" ] && [ ! -e "$target/$2" ] || return 0
  rm -rf -- "$target/.part"
  mkdir -p -- "$(dirname -- "$target/$2")"
  cp -al -- "$1" "$target/.part" 2>/dev/null || { rm -rf -- "$target/.part" && cp -a -- "$1" "$target/.part"; }
  mv -- "$target/.part" "$target/$2"
}
trap 'rm -rf -- "$target/.part"' EXIT
for token in "$server"/token "$server"/token-until-* "$server"/.tsplay-token-* "$server"/tsplay/token-*; do
  keep "$token" "${token#"$server"/}"
done
while [ $# -gt 0 ]; do
  keep "$1" "$2"
  shift 2
done
sync
