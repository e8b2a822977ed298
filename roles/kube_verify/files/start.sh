#!/bin/sh
# Labels the NODES as unchecked, creates the pods on stdin, and waits until they have addresses.
# Usage: start.sh SECONDS NODES KUBECTL...
# Prints `pod NODE PHASE ADDRESS` for each pod, `event NODE MESSAGE` after a timeout, or `refused MESSAGE`.
deadline=$(($(date +%s) + $1)) nodes=$2
shift 2
set -- "$@" --namespace=kube-node-lease
label=tsplay.dev/unchecked
pods=$(cat)

# shellcheck disable=SC2086 # one word for each node
"$@" label nodes $nodes "$label=network" --overwrite >/dev/null || exit
until output=$(printf '%s\n' "$pods" | "$@" create --validate=false -f - 2>&1); do
  case $output in
    # A new cluster has no service account yet, and a killed run leaves its pods.
    *'service account'* | *serviceaccount* | *AlreadyExists* | *etcdserver*) [ "$(date +%s)" -ge "$deadline" ] || output= ;;
  esac
  if [ -n "$output" ]; then
    printf 'refused %s\n' "$(printf '%s\n' "$output" | tail -n 1)"
    exit 0
  fi
  "$@" delete pods --selector="$label" --grace-period=0 --force >/dev/null 2>&1
  sleep 1
done

polls=0
while :; do
  found=$("$@" get pods --selector="$label" \
    -o 'jsonpath={range .items[*]}pod {.spec.nodeName} {.status.phase} {.status.podIP}{"\n"}{end}') || found=
  if [ -n "$found" ] && ! printf '%s\n' "$found" | grep -Eq '^pod [^ ]+ (Pending)? $'; then break; fi
  if [ "$(date +%s)" -ge "$deadline" ]; then
    [ -n "$found" ] || exit 1
    # These two reasons are about the image, which is missing on purpose.
    "$@" get events --field-selector='type=Warning,reason!=ErrImageNeverPull,reason!=Failed' --sort-by=.lastTimestamp \
      -o 'jsonpath={range .items[*]}event {.source.host} {.message}{"\n"}{end}'
    break
  fi
  # k3s imports its images after the node is Ready, so the first sandbox may fail. The kubelet would try again only after
  # 10 to 15 s, but does so at once for a changed pod.
  polls=$((polls + 1))
  if [ $((polls % 4)) -eq 0 ]; then
    "$@" annotate pods --selector="$label" --field-selector=status.podIP= --overwrite "$label=$polls" >/dev/null 2>&1
  else
    sleep 0.5
  fi
done
printf '%s\n' "$found"
