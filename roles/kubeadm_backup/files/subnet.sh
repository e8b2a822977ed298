#!/bin/sh
# If the restore has given the node another subnet, deletes the bridge, whose address the plugin refuses to change.
# It also ends the pods on that bridge, so that the kubelet gives them new addresses.
# Usage: subnet.sh bridge|flannel
if [ "$1" = flannel ]; then
  wait_until 'flannel runs' test -s /run/flannel/subnet.env
  subnet=$(sed -n 's/^FLANNEL_SUBNET=//p' /run/flannel/subnet.env)
else
  read -r _ subnet </etc/kubernetes/tsplay/routes
fi
former=/run/tsplay-kubeadm/former-subnet
if [ -s "$former" ] && ! grep -qwF "$subnet" "$former"; then
  ip link delete cni0 2>/dev/null || true
  grep -ls '^[^/]*:/kubepods[./]' /proc/[0-9]*/cgroup | cut -d / -f 3 | while read -r each; do
    [ "$(readlink "/proc/$each/ns/net")" = "$(readlink /proc/self/ns/net)" ] || kill -9 "$each" 2>/dev/null || true
  done
fi
rm -f "$former"
