#!/bin/sh
# Lists or removes the pods that a stopped k3s has left in Docker, containerd or CRI-O. Other containers stay.
# pods.sh look|remove K3S SYSTEMD_DIR
action=$1 k3s=$2 unit_dir=$3 factor=${TIMEOUT_FACTOR:-1}
PATH=$PATH:/usr/local/bin:/usr/sbin:/sbin

with_timeout() {
  if command -v timeout >/dev/null 2>&1; then timeout $((120 * factor)) "$@"; else "$@"; fi
}

# Read the runtime from the host's k3s configuration, not the inventory: on a host without k3s, pods belong to another Kubernetes.
settings=$(grep -hsv '^ *#' /etc/rancher/k3s/config.yaml /etc/rancher/k3s/config.yaml.d/*.yaml "$unit_dir"/k3s*.service /etc/init.d/k3s* |
  tr -d "\"'\\\\" | tr '\n\t' '  ')
socket=$(printf '%s\n' "$settings" | sed -n 's|.*container-runtime-endpoint[:= ] *\(unix://\)\{0,1\}\(/[^ ]*\).*|\2|p')
case " $settings $socket" in
  *' docker: true '* | *' --docker '* | *' --docker=true '*) runtime=docker ;;
  */containerd.sock) runtime=containerd ;;
  *) runtime=cri ;;
esac
[ "$runtime" = docker ] || [ -S "$socket" ] || exit 0

run_crictl() { with_timeout "$k3s" crictl --runtime-endpoint "unix://$socket" --timeout $((30 * factor))s "$@"; }
run_ctr() { with_timeout ctr --address "$socket" --namespace k8s.io "$@"; }

list() {
  case $runtime in
    docker) with_timeout docker ps --all --quiet --filter label=io.kubernetes.pod.uid ;;
    containerd) run_ctr containers list --quiet ;;
    cri) run_crictl pods --quiet ;;
  esac 2>/dev/null
}

if [ "$action" = look ]; then
  list
  exit 0
fi

[ "$runtime" = docker ] || run_crictl rmp --all --force
# crictl cannot remove a pod whose network plugin is down, so remove the remaining containers directly.
for id in $(list); do
  case $runtime in
    docker) with_timeout docker rm --force "$id" ;;
    containerd)
      run_ctr tasks delete --force "$id"
      run_ctr containers delete "$id"
      ;;
  esac
done
remaining=$(list)
[ -n "$remaining" ] || exit 0
printf 'the container runtime did not remove these containers; restart it, and run the playbook again:\n%s\n' "$remaining" >&2
exit 1
