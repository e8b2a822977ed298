#!/bin/sh
# Prints "stalled" if the API server's cache of Secrets stays behind the datastore. Read-only; prints no Secret.
# Usage: stalled-cache.sh UNIT KUBECTL...
unit=$1
shift
# New clusters log this too, so it only decides whether to compare.
{ journalctl -q -u "$unit" --since=-30min -n 5000 -o cat --no-pager || tail -n 5000 "/var/log/$unit.log"; } 2>/dev/null |
  grep -q 'Too large resource version' || exit 0

# versions QUERY KUBECTL...
versions() {
  query=$1
  shift
  list=$("$@" get --raw "/api/v1/namespaces/kube-system/secrets$query") || return
  printf '%s' "$list" | grep -o '"uid":"[^"]*","resourceVersion":"[0-9]*"' | sort
}
cached=$(versions '?resourceVersion=0' "$@") || exit 0
for pause in 0 3; do
  sleep "$pause"
  stored=$(versions '' "$@") && [ "$stored" != "$cached" ] || exit 0
done
later=$(versions '?resourceVersion=0' "$@") && [ "$later" = "$cached" ] || exit 0
echo stalled
