#!/bin/sh
# Implements k3s-killall.sh and k3s-uninstall.sh: node.sh killall|uninstall
# It calls the scripts in its own directory, which are the same ones that stop.yaml and reset.yaml use.
action=$1 script_dir=${0%/*}
if [ $# != 1 ]; then
  echo "this script takes no arguments" >&2
  exit 2
fi
[ "$(id -u)" = 0 ] || exec sudo sh "$0" "$action"
{ read -r data && read -r location && read -r unit_dir && read -r bin; } <"$script_dir/paths" || exit 1

# Keep the node password, so that the host can rejoin under the same name.
run_reset_script() {
  sh "$script_dir/reset.sh" "$1" data_dir="$data" server_location="$location" systemd_dir="$unit_dir" bin_dir="$bin" keep=password
}

run_reset_script stop || exit 1
sh "$script_dir/pods.sh" remove "$bin/k3s" "$unit_dir" || exit 1

if [ "$action" = killall ]; then
  "$script_dir/containers.sh" end "$data" || exit 1
  run_reset_script network
  rm -rf /run/k3s/containerd /run/flannel
  echo 'k3s and its containers are stopped; its data is kept'
  exit 0
fi

run_reset_script disable
remaining=$(run_reset_script remove) || exit 1
if [ -n "$remaining" ]; then
  printf 'not removed:\n%s\n' "$remaining" >&2
  exit 1
fi
echo 'k3s and its data are removed'
