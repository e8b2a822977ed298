import { shellScript } from 'tsplay/kit'
import { kubectlFunction } from '../kubernetes/args.js'

/**
 * Prints `nodes` or `error`, and then `members`, each before its output, through gzip. Without a quorum, kubectl waits several times for
 * its limit, so a watchdog ends it once etcd has had no leader for longer than an election takes.
 * It uses no temporary file, because the disk may be full.
 */
export const listScript = shellScript(
  'k3s-cluster-info',
  'probe',
  ['kubectl', 'pki', 'limit', 'election'],
  `request() {
  eval "exec $kubectl get \\"\\$@\\" --request-timeout=\${limit}s"
}
# A member that has started without a quorum serves only its metrics and its peers. With IPv6 first, it listens on ::1.
on_loopback() {
  for address in 127.0.0.1 '[::1]'; do
    (server="$1://$address:$2" && shift 2 && request "$@" --kubeconfig=/dev/null "--server=$server") 2>/dev/null && return
  done
}
lacks_leader() {
  [ -n "$pki" ] && on_loopback http 2381 --raw /metrics | grep -qx 'etcd_server_has_leader 0'
}
ask_as_peer() (
  export DISABLE_HTTP2=1
  on_loopback https 2380 --raw /members "--certificate-authority=$pki/etcd/peer-ca.crt" \\
    "--client-certificate=$pki/etcd/peer-server-client.crt" "--client-key=$pki/etcd/peer-server-client.key"
)
list_nodes() {
  request --raw /api/v1/nodes 2>&1 </dev/null &
  pid=$!
  { sleep 2 && lacks_leader && sleep "$election" && lacks_leader && kill "$pid"; } >/dev/null 2>&1 </dev/null &
  watchdog=$!
  wait "$pid" 2>/dev/null
  status=$?
  kill "$watchdog" 2>/dev/null
  return "$status"
}
# Most of the time of a request is the start of kubectl, so both run at the same time. The pipe has the PID, and then the answer.
{ sh -c 'echo "$PPID"'; request --raw /db/info 2>&1; } | {
  read -r members
  if nodes=$(list_nodes); then
    info=$(tail -n 1)
    # With bind-address, k3s forbids the request.
    case $info in
      '{'*) ;;
      *[Ff]orbidden*) [ -n "$pki" ] && peers=$(ask_as_peer) && info=$(printf '{"members":%s}' "$peers") ;;
    esac
    printf 'nodes\\n%s\\nmembers\\n%s\\n' "$nodes" "$info"
  else
    kill "$members" 2>/dev/null
    printf 'error\\n%s\\nmembers\\n' "$(printf '%s\\n' "$nodes" | tail -n 1)"
    if lacks_leader; then printf '{"members":%s}\\n' "$(ask_as_peer)"; fi
  fi
} | gzip -1`,
)

/** Prints the servers that respond: an agentless server has no node, and a node stays Ready for a while after k3s has stopped. */
export const pingScript = shellScript(
  'k3s-ping',
  'probe',
  ['kubectl', 'urls', 'limit'],
  `${kubectlFunction}set -f
for url in $urls; do
  { kube get --raw /ping --server "$url" "--request-timeout=\${limit}s" >/dev/null 2>&1 && echo "$url"; } &
done
wait`,
)
