#!/bin/sh
# Queries the kubelet of each node through the API. Prints one line per query: CHECK NODE EXIT_CODE TEXT
# Usage: ask-kubelets.sh NAMESPACE KUBECTL...   Reads one query per line from stdin: CHECK NODE POD
namespace=$1
shift

query_kubelet() { # KUBECTL...
  case $check in
    logs) set -- "$@" logs --namespace "$namespace" "$pod" ;;
    exec) set -- "$@" exec --namespace "$namespace" "$pod" -- cat /tmp/www/index.html ;;
    cgroups) set -- "$@" get --raw "/api/v1/nodes/$node/proxy/configz" ;;
  esac
  for pause in 2 0; do
    output=$(timeout $((30 * ${TIMEOUT_FACTOR:-1})) "$@" 2>&1 </dev/null)
    code=$?
    if [ "$code" -eq 0 ] && [ -n "$output" ]; then break; fi
    sleep "$pause"
  done
  if [ "$check $code" = 'cgroups 0' ]; then output=$(printf '%s\n' "$output" | sed -n 's/.*"cgroupDriver":"\([a-z]*\)".*/\1/p'); fi
  printf '%s %s %s %.300s\n' "$check" "$node" "$code" "$(printf '%s\n' "$output" | tail -n 1)"
}

started=0
while read -r check node pod || [ -n "$check" ]; do
  query_kubelet "$@" &
  started=$((started + 1))
  [ $((started % 10)) -ne 0 ] || wait
done
wait
