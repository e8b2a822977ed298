/** The shell functions available to the scripts that the kubeadm_step module runs. */
export const stepFunctions = `# The time limit of one request grows with that of a wait.
request_limit=$((limit > 300 ? limit / 10 : 30))
# record KEYS LINES: deletes these keys from the state of the host, and adds the lines.
record() {
  (
    umask 077
    mkdir -p /etc/kubernetes/tsplay && cd /etc/kubernetes/tsplay && touch state || exit
    { grep -vE "^($1) " state || true; [ -z "$2" ] || printf '%s\\n' "$2"; } >state.new
    sync -d state.new && mv -f state.new state
  )
}
kube() {
  eval "$kubectl --request-timeout=\${request_limit}s \\"\\$@\\""
}
# wait_until TEXT COMMAND...
wait_until() {
  awaited=$1 deadline=$(($(date +%s) + limit))
  shift
  until "$@" >/dev/null 2>&1; do
    if [ "$(date +%s)" -ge "$deadline" ]; then
      echo "waited $limit s until $awaited: see journalctl -u kubelet, and /var/log/pods/kube-system_*"
      return 1
    fi
    sleep 1
  done
}
# Prints the PID of a component. Only processes in the host network count, since other pods may run the same program.
process_of() {
  grep -lsx "$(printf '%.15s' "$1")" /proc/[0-9]*/comm | while read -r file; do
    if [ "$(readlink "\${file%comm}ns/net")" = "$(readlink /proc/self/ns/net)" ]; then basename "\${file%/comm}"; fi
  done
}
is_stopped() {
  [ -z "$(process_of "$1")" ]
}
is_healthy() {
  pki=/etc/kubernetes/pki/etcd
  case $1 in
    kube-apiserver) kube get --raw /readyz; return ;;
    kube-controller-manager) set -- --insecure https://127.0.0.1:10257/healthz ;;
    kube-scheduler) set -- --insecure https://127.0.0.1:10259/healthz ;;
    etcd) set -- --cacert "$pki/ca.crt" --cert "$pki/healthcheck-client.crt" --key "$pki/healthcheck-client.key" https://127.0.0.1:2379/health ;;
  esac
  curl -fs --noproxy '*' --max-time "$request_limit" "$@"
}
components() {
  for each in etcd kube-apiserver kube-controller-manager kube-scheduler; do
    [ ! -e "/etc/kubernetes/manifests/$each.yaml" ] || echo "$each"
  done
}
wait_for_components() {
  for each in $(components); do wait_until "$each is healthy" is_healthy "$each"; done
}
# Without these leaders, no pod is created or scheduled: neither after a drain, nor for the health check of kubeadm.
wait_for_leaders() {
  for lease in kube-controller-manager kube-scheduler; do
    renewed=$(leader_time) || continue
    wait_until "a $lease leads" has_renewed || return
  done
}
leader_time() {
  kube get lease --namespace kube-system "$lease" -o 'jsonpath={.spec.renewTime}'
}
has_renewed() {
  now=$(leader_time) && [ "$now" != "$renewed" ]
}
# wait_for_successor COMPONENT PROCESS
wait_for_successor() {
  for old in $2; do wait_until "the old $1 has ended" test ! -e "/proc/$old"; done
  wait_until "$1 is healthy" is_healthy "$1"
}
# restart COMPONENT...: restarts static pods. A kubelet restart would leave them running.
restart() {
  processes=$(for each; do process_of "$each"; done)
  # Escalate to KILL, because an API server would wait a minute for its watches to end.
  for signal in TERM 0 0 0 0 0 KILL; do
    for each in $processes; do if kill "-$signal" "$each" 2>/dev/null; then sleep 0.5; fi; done
  done
  for each; do wait_for_successor "$each" "$processes"; done
}
# remove_pods RUNTIME: removes the containers of all pods, and ends their processes. Stop the kubelet first.
remove_pods() {
  case $1 in
    containerd)
      for id in $(ctr --namespace k8s.io containers list --quiet); do
        ctr --namespace k8s.io tasks delete --force "$id" || true
        ctr --namespace k8s.io containers delete "$id"
      done
      ;;
    docker) docker ps --all --quiet --filter label=io.kubernetes.pod.uid | xargs -r docker rm --force ;;
    crio) crictl --runtime-endpoint unix:///var/run/crio/crio.sock rmp --all --force ;;
  esac
  systemctl stop kubepods.slice || true
  # The driver cgroupfs has no slice.
  grep -ls '^[^/]*:/kubepods/' /proc/[0-9]*/cgroup | cut -d / -f 3 | while read -r each; do kill -9 "$each" || true; done
}
# Saved copies of the manifests are used to detect manual edits.
forget_manifests() {
  rm -rf /etc/kubernetes/tsplay/manifests
}
keep_manifests() {
  mkdir -p /etc/kubernetes/tsplay/manifests
  for each in $(components); do cp "/etc/kubernetes/manifests/$each.yaml" /etc/kubernetes/tsplay/manifests/; done
}
# upgrade apply RELEASE --yes | node. In v1.35.0, the last phase fails if it has no flag to migrate (kubernetes/kubeadm#3279).
upgrade() {
  if [ "$(kubeadm version -o short)" = v1.35.0 ] && ! grep -qs -e -- /var/lib/kubelet/kubeadm-flags.env; then
    set -- "$@" --skip-phases=post-upgrade
  fi
  kubeadm upgrade "$@" --config /etc/kubernetes/tsplay/upgrade.yaml
}
# Whether the server is a member of etcd, also if its manifests are gone.
is_stacked() {
  [ -e /etc/kubernetes/pki/etcd/ca.key ] || [ -e /etc/kubernetes/pki/etcd/ca.external ]
}
has_signed() {
  [ -e /run/tsplay-kubeadm/signed ]
}
# install_signed [PART]: installs the files that the controller has signed for this step, or those whose path has PART.
install_signed() {
  has_signed || return 0
  grep "^[^ ]*\${1:-/}" /run/tsplay-kubeadm/signed | while read -r dest mode data; do
    # Tokens of an earlier attempt must stay valid.
    case $dest in */sa.*) [ ! -e "\${dest%/*}/sa.key" ] || continue ;; esac
    mkdir -p "\${dest%/*}"
    (umask 077 && printf '%s' "$data" | base64 -d >"$dest.new")
    chmod "$mode" "$dest.new"
    sync -d "$dest.new"
    mv -f "$dest.new" "$dest"
  done
}
# phase NAME...: runs a phase of kubeadm init.
phase() {
  kubeadm init phase "$@" --config /etc/kubernetes/tsplay/init.yaml
}
`
