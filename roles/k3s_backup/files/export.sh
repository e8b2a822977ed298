#!/bin/sh
# Writes a scheduled backup in the format of tsplay backup, so that tsplay restore takes a copy of it. Prints the new directory.
# Usage: export.sh SERVER_DIR NAME PARENT_DIRECTORY, where NAME is scheduled-TIME-VERSION
set -e
head=$(cat "${0%/*}/manifest-head")
server=$1 backup=$1/tsplay/$2 stamp=${2#scheduled-}
time=$(date -u -d "@${stamp%%-*}" +%Y-%m-%dT%H:%M:%SZ)
host=${head#*'"server":"'}
host=${host%%'"'*}
directory=$3/$(echo "$time" | tr -d :)
umask 077
mkdir -p -- "$directory"
cd -- "$directory"
tar -C "$backup" -cf db.tar db
cp -- "$backup/token" token

# A restore compares these settings with those of the new server.
unit=$(systemctl show -P FragmentPath k3s)
set --
for file in /etc/rancher/k3s/config.yaml /etc/rancher/k3s/config.yaml.d "$unit" "$unit.env" "$unit.d"; do
  [ ! -e "$file" ] || set -- "$@" "${file#/}"
done
tar -C / -cf "config-$host.tar" "$@"

files=
for name in *; do
  sum=$(sha256sum <"$name")
  files=${files:+$files,}$(printf '{"host":"%s","sha256":"%s","name":"%s"}' "$host" "${sum%% *}" "$name")
done
ca=$(sed -n '/BEGIN/,/END/{/-----/!p;/END/q}' "$server/tls/server-ca.crt" | base64 -d | sha256sum)
printf '{%s,"identity":{"ca":"%s","related":[]}},"time":"%s","version":"%s","files":[%s]}\n' \
  "$head" "${ca%% *}" "$time" "${stamp#*-}" "$files" >manifest.json
echo "$directory"
