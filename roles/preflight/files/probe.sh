#!/bin/sh
# Runs the read-only checks that the facts do not cover, and prints one finding per line.
# Usage: probe.sh DATA_DIR SECONDS PORTS PEERS ENDPOINT NAME MODULE BIN_DIR
#   PORTS     ports that must be free, such as 6443/tcp
#   PEERS     addresses that must be reachable within SECONDS, such as 10.0.0.11/6443 or 10.0.0.11/8472/udp
#   ENDPOINT  an address that must accept connections, or empty
#   NAME      a host name that must resolve, or empty
#   MODULE    the kernel module of the pod network, or empty
#   BIN_DIR   a directory that must be writable, or empty
data=$1 seconds=$2 ports=$3 peers=$4 endpoint=$5 name=$6 module=$7 bin=${8-}

# Lists the listening ports, including those on loopback. Reads /proc/net, so that no extra program is needed.
listening_ports() {
  for table in /proc/net/tcp /proc/net/tcp6 /proc/net/udp /proc/net/udp6; do
    [ -r "$table" ] || continue
    protocol=${table#/proc/net/} protocol=${protocol%6}
    while read -r _ local _ state _; do
      case $protocol$state in tcp0A | udp07) echo "${local##*:}/$protocol" ;; esac
    done <"$table"
  done
}

port_owner() { # PROTOCOL PORT: prints the program that uses the port, if ss is installed
  case $1 in tcp) kind=-t ;; *) kind=-u ;; esac
  ss -Hlnp "$kind" "sport = :$2" 2>/dev/null | sed -n 's/.*users:(("\([^"]*\)".*/\1/p' | head -n 1
}

# On a busy node, the tables have thousands of lines.
[ -z "$ports" ] || used_ports=$(listening_ports)
for port in $ports; do
  case " $(echo "$used_ports" | tr '\n' ' ') " in
    *" $(printf '%04X' "${port%/*}")/${port#*/} "*) program=$(port_owner "${port#*/}" "${port%/*}") ;;
    *) continue ;;
  esac
  # The UDP sockets of flannel's tunnels belong to the kernel and stay open while k3s is stopped, so they are no conflict.
  if [ "${port#*/}" = udp ] && [ -z "$program" ] && grep -q '^ *flannel[.-]' /proc/net/dev; then continue; fi
  echo "port $port $program"
done

# A refused connection means that the host is reachable but nothing listens yet. A timeout means a firewall or a missing host.
probe_address() { # ADDRESS PORT
  if command -v bash >/dev/null 2>&1; then
    # shellcheck disable=SC2016 # for bash to expand
    output=$(LC_ALL=C timeout "$seconds" bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$1" "$2" 2>&1 </dev/null)
    case $? in
      0) return ;;
      124 | 143) echo "silent $1 $2"; return ;;
    esac
    case $output in
      *refused* | *reset*) echo "refused $1 $2" ;;
      *route* | *nreachable* | *rohibited*) echo "unreachable $1 $2" ;;
    esac
  elif command -v nc >/dev/null 2>&1; then
    start_time=$(date +%s)
    nc -w "$seconds" "$1" "$2" </dev/null >/dev/null 2>&1 && return
    [ $(($(date +%s) - start_time)) -lt "$seconds" ] || echo "silent $1 $2"
  fi
}

# A closed UDP port answers with an ICMP error. The kernel limits their rate, so the probe repeats each second.
probe_udp() { # ADDRESS PORT
  command -v bash >/dev/null 2>&1 || return
  # shellcheck disable=SC2016 # for bash to expand
  bash -c 'exec 3<>"/dev/udp/$0/$1" || exit 0
    for _ in $(seq "$2"); do echo >&3 || exit 0; read -r -t 1 <&3; [ $? -gt 128 ] || exit 0; done
    echo "tunnel $0 $1/udp"' "$1" "$2" "$seconds" 2>/dev/null </dev/null
}

started=0
for peer in $peers; do
  case $peer in
    */udp) peer=${peer%/udp} && probe_udp "${peer%/*}" "${peer##*/}" ;;
    *) probe_address "${peer%/*}" "${peer##*/}" ;;
  esac | grep -v '^refused ' &
  started=$((started + 1))
  [ $((started % 50)) -ne 0 ] || wait
done
wait

[ -z "$endpoint" ] || probe_address "${endpoint%/*}" "${endpoint##*/}"

if [ -n "$name" ] && command -v getent >/dev/null 2>&1; then
  getent ahosts "$name" >/dev/null || echo "unresolved $name"
fi

# Check the free space at the data directory, or at its closest existing parent.
folder=$data
while [ ! -d "$folder" ]; do folder=$(dirname "$folder"); done
df -P -k "$folder" | sed -n '2s/^.* \([0-9][0-9]*\)  *[0-9][0-9]*% .*$/\1/p' | while read -r free; do
  echo "disk $((free / 1024)) $folder"
done

if [ -n "$bin" ]; then
  folder=$bin
  while [ ! -d "$folder" ]; do folder=$(dirname "$folder"); done
  [ -w "$folder" ] || echo "readonly $bin"
fi

# Reports a kernel feature as missing if it is not built in, loaded or loadable.
check_feature() { # MODULE FILE
  [ -e "$2" ] || grep -qw "$1" /proc/filesystems || modprobe -n -q "$1" 2>/dev/null || {
    [ -d "/lib/modules/$(uname -r)" ] && ! grep -qw "$1" "/lib/modules/$(uname -r)/modules.builtin" 2>/dev/null && echo "missing $1"
  }
}
check_feature overlay /sys/module/overlay
check_feature br_netfilter /proc/sys/net/bridge
[ -z "$module" ] || check_feature "$module" "/sys/module/$module"

if grep -qsx 'curl (enforce)' /sys/kernel/security/apparmor/profiles && ! grep -qs /etc/kubernetes /etc/apparmor.d/local/curl; then
  echo 'confined curl'
fi

# Look for data, certificates and pods left by an uninstalled k3s or by another Kubernetes distribution.
# Files from an interrupted installation and custom CAs in server/tls are not reported.
for data_dir in "$data" /var/lib/rancher/k3s; do
  for leftover in server/db/etcd server/db/state.db server/token server/cred server/tls/client-admin.crt \
    agent/kubelet.kubeconfig agent/client-kubelet.crt; do
    # Ignore an empty mount point, which a reset leaves behind.
    if grep -qF " $data_dir/$leftover " /proc/mounts && [ -z "$(find "$data_dir/$leftover" -type f)" ]; then continue; fi
    [ ! -e "$data_dir/$leftover" ] || echo "left $data_dir/$leftover"
  done
done | sort -u
for leftover in /etc/kubernetes/kubelet.conf /etc/kubernetes/manifests/*.yaml /var/lib/rancher/rke2 /var/snap/microk8s /var/lib/k0s \
  /var/lib/kubelet/pods/* /var/lib/kubelet/config.yaml /sys/class/net/cni0 /sys/class/net/flannel.1 /sys/class/net/cilium_host \
  /sys/class/net/vxlan.calico /sys/class/net/kube-bridge; do
  [ ! -e "$leftover" ] || echo "left $leftover"
done
exit 0
