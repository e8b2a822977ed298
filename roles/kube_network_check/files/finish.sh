#!/bin/sh
# Deletes the pods of start.sh. If the check has passed, also removes the label from the nodes.
# Usage: finish.sh passed|failed KUBECTL...
result=$1 label=tsplay.dev/unchecked
shift
"$@" delete pods --namespace=kube-node-lease --selector="$label" --grace-period=0 --force --wait=false >/dev/null || exit
[ "$result" != passed ] || "$@" label nodes --selector="$label" "$label-" >/dev/null
