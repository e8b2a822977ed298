#!/bin/sh
# The steps of the floor on a host. Usage: node.sh STEP [ARGUMENT...]
set -eu
k3s=/usr/local/bin/k3s data=/var/lib/rancher/k3s

kube() { "$k3s" kubectl --namespace=kube-system "$@" </dev/null; }

# k3s unpacks its programs on their first use.
unpack() { "$k3s.new" kubectl version --client >/dev/null; }

# install server, or install agent SERVER
install() {
  mv "$k3s.new" "$k3s"
  cat >/etc/systemd/system/k3s.service <<UNIT
[Install]
WantedBy=multi-user.target
[Service]
Type=notify
KillMode=process
Delegate=yes
LimitNOFILE=1048576
TasksMax=infinity
TimeoutStartSec=0
Restart=always
ExecStart=$k3s $1 --token=floor ${2:+--server=https://$2:6443}
UNIT
  systemctl enable --quiet k3s
}

start() { systemctl start k3s; }

join() { start; }

upgrade() {
  systemctl stop k3s
  [ ! -d "$data/server/db" ] || cp -a "$data/server/db" "$data/db-before"
  mv "$k3s.new" "$k3s"
  start
}

# until_line COUNT PATTERN ARGUMENT... watches objects until COUNT different lines have matched.
until_line() {
  count=$1 pattern=$2 lines=$(mktemp -u)
  shift 2
  mkfifo "$lines"
  until
    "$k3s" kubectl --namespace=kube-system get --watch "$@" </dev/null >"$lines" 2>/dev/null &
    watcher=$! seen=
    while [ "$(printf %s "$seen" | sort -u | wc -l)" -lt "$count" ] && read -r line; do
      # shellcheck disable=SC2254 # it is a pattern
      case $line in $pattern) seen="$seen$line
" ;; esac
    done <"$lines"
    kill "$watcher" 2>/dev/null
    [ "$(printf %s "$seen" | sort -u | wc -l)" -ge "$count" ]
  do sleep 0.5; done
  rm "$lines"
}

# await_node ADDRESS VERSION
await_node() {
  until_line 1 "$1 $2 True" nodes \
    -o 'jsonpath={.status.addresses[0].address} {.status.nodeInfo.kubeletVersion} {.status.conditions[?(@.type=="Ready")].status}{"\n"}'
}

# After a failed sandbox, the kubelet waits 10 to 15 s, unless the pod changes.
wake() { kube annotate pods --selector="$1" --field-selector=status.podIP= --overwrite "woken=$(date +%s%N)" || true; }

keep_waking() {
  exec >/dev/null 2>&1
  while wake "$1"; do sleep 1; done
}

# The Job of Traefik fails until its CRDs exist. After the second failure, it waits 10 s.
order_traefik_jobs() {
  keep_waking job-name!=helm-install-traefik &
  waking=$!
  until_line 1 1 jobs --field-selector=metadata.name=helm-install-traefik-crd -o 'jsonpath={.status.succeeded}{"\n"}'
  kill "$waking"
  keep_waking '' &
  waking=$!
  container='.status.containerStatuses[0]'
  until_line 1 '*:*[0-9f]' pods --selector=job-name=helm-install-traefik \
    -o "jsonpath={$container.restartCount}:{$container.state.terminated.exitCode}{$container.state.waiting.reason}{\"\\n\"}"
  case $line in [1-9]*:[1-9]* | *:CrashLoopBackOff) kube delete job helm-install-traefik --wait=false ;; esac
}

# await_ingress NODES create|add
await_ingress() {
  if [ "$2" = create ]; then order_traefik_jobs; else keep_waking '' & waking=$!; fi
  until_line "$1" '* Running' pods --selector=svccontroller.k3s.cattle.io/svcname=traefik -o 'jsonpath={.spec.nodeName} {.status.phase}{"\n"}'
  kill "$waking"
}

reset() {
  systemctl disable --quiet --no-reload k3s
  systemctl stop --no-block k3s
  systemctl kill --signal=KILL k3s || true
  find /sys/fs/cgroup -path '*kubepods*' -name cgroup.procs -exec cat {} + | grep -vx 0 | xargs -r kill -KILL 2>/dev/null || true
  cut -d ' ' -f 2 /proc/self/mounts | grep -E '^/(run/k3s|run/netns/cni-|var/lib/kubelet)' | sort -r | xargs -r umount -l
  for link in cni0 flannel.1; do ip link delete "$link" 2>/dev/null || true; done
  PATH=$PATH:$data/data/current/bin/aux
  for tables in iptables ip6tables; do "$tables-save" | grep -viE 'KUBE-|CNI-|flannel' | "$tables-restore"; done
  rm -rf /etc/systemd/system/k3s.service /etc/rancher /run/k3s /run/flannel /var/lib/rancher /var/lib/kubelet /var/lib/cni "$k3s"
  systemctl daemon-reload
}

"$@"
