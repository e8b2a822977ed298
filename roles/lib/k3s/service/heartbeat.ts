/**
 * Defines `renew_heartbeat`, which does nothing without `$node`.
 *
 * An agent finishes its start when its network policy controller runs. That waits for a heartbeat in the Node that is newer than
 * itself, to rule out the status of an earlier kubelet. A new kubelet often reports a moment too early, and again only 30 s later.
 * Flannel starts with the controller, so once it has written its file, the node renews that time with its own credentials.
 * `kubectl patch` would need the right to read the subresource. A conflict with another write is tried again.
 */
export const heartbeatFunction = `renewals_left=3
as_node() {
  K3S_DATA_DIR=$data_dir "$binary" kubectl --kubeconfig="$data_dir/agent/kubelet.kubeconfig" --request-timeout=5s "$@" 2>/dev/null
}
renew_heartbeat() {
  [ -n "$node" ] && [ "$renewals_left" -gt 0 ] && [ -e /run/flannel/subnet.env ] || return 0
  renewals_left=$((renewals_left - 1))
  object=$(as_node get --raw "/api/v1/nodes/$node" </dev/null) || return 0
  now=$(date -u +%Y-%m-%dT%H:%M:%SZ)
  if printf '%s\\n' "$object" | sed 's/"lastHeartbeatTime":"[^"]*"/"lastHeartbeatTime":"'"$now"'"/g' |
    as_node replace --raw "/api/v1/nodes/$node/status" -f - >/dev/null; then renewals_left=0; fi
}
`
