#!/bin/sh
# Removes nodes from the cluster: the etcd member, the Node object, the node password and the join token. Runs on a remaining server.
# Prints one line per node: "gone", "absent" (there was nothing to remove), or "kept" with the reason.
# Usage: remove.sh K3S SECONDS NODE[=MEMBER=ADDRESS]...
# MEMBER and ADDRESS identify an agentless server. k3s removes an etcd member only through its Node, so a temporary one is created.
# The node $JOINING_AGENT keeps its token: its new host already has it.
k3s=$1 seconds=$2 limit=--request-timeout=$((20 * ${TIMEOUT_FACTOR:-1}))s
shift 2
err=$(mktemp) || exit 1
trap 'rm -f -- "$err"' EXIT

kube() {
  "$k3s" kubectl "$@" </dev/null
}

# Runs kubectl with stderr in $err. Retries while etcd has no leader, which lasts a few seconds after a member is removed.
kube_with_retry() {
  tries_left=$((10 * ${TIMEOUT_FACTOR:-1}))
  while [ "$tries_left" -gt 0 ]; do
    tries_left=$((tries_left - 1))
    kube "$@" 2>"$err" && return
    grep -qE 'etcdserver: (leader changed|no leader|request timed out)' "$err" || return 1
    sleep 1
  done
  return 1
}

report_kept() {
  echo "kept $1 $(tail -n 1 "$err" | cut -c 1-300)"
}

# Prints "absent", or "present" and the node's etcd label, removed-node-name annotation and remove annotation, each followed
# by "-". Fails if the API does not respond.
node_state() {
  if kube_with_retry get node "$1" "$limit" -o 'jsonpath=present {.metadata.labels.node-role\.kubernetes\.io/etcd}- {.metadata.annotations.etcd\.k3s\.cattle\.io/removed-node-name}- {.metadata.annotations.etcd\.k3s\.cattle\.io/remove}-'; then return 0; fi
  if grep -q NotFound "$err"; then echo absent; else return 1; fi
}

create_node() {
  "$k3s" kubectl create "$limit" -f - >&2 2>"$err" <<JSON
{"apiVersion":"v1","kind":"Node","metadata":{"name":"$1",
"labels":{"node-role.kubernetes.io/etcd":"true","kubernetes.io/hostname":"$1"},
"annotations":{"etcd.k3s.cattle.io/node-name":"$2","etcd.k3s.cattle.io/node-address":"$3"}},
"spec":{"unschedulable":true,"taints":[{"key":"tsplay.dev/removed","effect":"NoExecute"}]}}
JSON
}

# The remove annotation makes k3s remove the node's etcd member and record that on the node. k3s deletes the annotation if etcd
# refuses, which happens briefly after another member has started, so the loop sets it again.
remove_member() {
  deadline=$(($(date +%s) + seconds))
  while :; do
    case $(node_state "$1") in
      "present "*" - true-") ;;
      "present "*" - -")
        kube_with_retry annotate --overwrite node "$1" etcd.k3s.cattle.io/remove=true "$limit" >&2 || return 1
        ;;
      absent | "present "*) return 0 ;;
    esac
    [ "$(date +%s)" -lt "$deadline" ] || break
    sleep 0.5
  done
  kube annotate node "$1" etcd.k3s.cattle.io/remove- >&2
  echo "its etcd member was not removed within $seconds s" >"$err"
  return 1
}

delete_password() {
  kube_with_retry delete secret "$1.node-password.k3s" -n kube-system --ignore-not-found "$limit"
}

# lib/k3s/agent-credential.ts sets this label.
revoke_token() {
  [ "$1" != "${JOINING_AGENT:-}" ] || return 0
  kube_with_retry delete secret -l "tsplay.dev/join-token-of=$(printf %s "$1" | sha256sum | cut -c 1-32)" -n kube-system "$limit" >&2
}

# remove NODE [MEMBER ADDRESS]
remove() {
  if ! current_state=$(node_state "$1"); then report_kept "$1" && return; fi
  if ! revoke_token "$1"; then report_kept "$1" && return; fi
  if [ "$current_state" = absent ] && [ -n "$2" ]; then
    if ! create_node "$@"; then report_kept "$1" && return; fi
    current_state='present true- - -'
  fi
  if [ "$current_state" = absent ]; then
    if ! password=$(delete_password "$1"); then report_kept "$1" && return; fi
    if [ -n "$password" ]; then echo "gone $1"; else echo "absent $1"; fi
    return
  fi
  case $current_state in
    'present true- - '*)
      if ! remove_member "$1"; then
        report_kept "$1"
        # Delete the temporary Node that was created for an agentless server.
        [ -z "$2" ] || kube delete node "$1" --ignore-not-found "--timeout=${seconds}s" >&2
        return
      fi
      ;;
  esac
  if ! kube_with_retry delete node "$1" --ignore-not-found "--timeout=${seconds}s" >&2; then report_kept "$1" && return; fi
  delete_password "$1" >&2 || echo "its password stays: $(tail -n 1 "$err")" >&2
  echo "gone $1"
}

for node_spec; do
  IFS='=' read -r node member address <<END
$node_spec
END
  remove "$node" "$member" "$address"
done
exit 0
