#!/bin/sh
# Deletes the pods of start.sh, and removes the label from the NODES that have passed.
# Usage: finish.sh NODES KUBECTL...
nodes=$1 label=tsplay.dev/unchecked
shift
"$@" delete pods --namespace=kube-node-lease --selector="$label" --grace-period=0 --force --wait=false >/dev/null || exit
# shellcheck disable=SC2086 # one word for each node
[ -z "$nodes" ] || "$@" label nodes $nodes "$label-" >/dev/null
