#!/bin/sh
# Implements k3s-killall.sh and k3s-uninstall.sh: node.sh killall|uninstall
# It calls the scripts in its own directory, which are the same ones that stop.yaml and reset.yaml use.
action=$1 here=${0%/*}
if [ $# != 1 ]; then
  echo "this script takes no arguments" >&2
  exit 2
fi
[ "$(id -u)" = 0 ] || exec sudo sh "$0" "$action"
{ read -r data && read -r location && read -r units && read -r bin; } <"$here/paths" || exit 1

# Keep the node password, so that the host can rejoin under the same name.
host() { sh "$here/host.sh" "$1" "$data" "$location" "$units" "$bin" password '' 15; }

host stop || exit 1
sh "$here/pods.sh" remove "$bin/k3s" "$units" || exit 1

if [ "$action" = killall ]; then
  "$here/containers.sh" end "$data" || exit 1
  host network
  rm -rf /run/k3s/containerd /run/flannel
  echo 'k3s and its containers are stopped; its data is kept'
  exit 0
fi

host disable
left=$(host remove) || exit 1
if [ -n "$left" ]; then
  printf 'not removed:\n%s\n' "$left" >&2
  exit 1
fi
echo 'k3s and its data are removed'
