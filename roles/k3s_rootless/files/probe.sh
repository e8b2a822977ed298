#!/bin/sh
# Checks the prerequisites of rootless k3s that facts do not cover. Read-only.
# Usage: probe.sh USER [SECONDS], where SECONDS is how long to wait for the user's systemd instance to start.
# Prints one finding per line: uid N, home PATH, controllers WORDS, subuid / subgid FIRST COUNT, userns N, clone N, confined,
# module NAME, linger, foreign PATH
user=$1 seconds_left=${2:-0}
uid=$(id -u "$user" 2>/dev/null) || exit 0
echo "uid $uid"
home=$(getent passwd "$user" | cut -d : -f 6)
echo "home $home"
# The user's files that the role or k3s would replace. k3s writes its kubeconfig at every start.
unit=$home/.config/systemd/user/k3s-rootless.service
for file in "$unit" "$home/.config/k3s/config.yaml"; do
  [ ! -e "$file" ] || grep -q '^# Written by tsplay' "$file" || echo "foreign $file"
done
[ ! -e "$home/.kube/k3s.yaml" ] || [ -e "$unit" ] || [ -e "$home/.rancher/k3s" ] || echo "foreign $home/.kube/k3s.yaml"
# The cgroup controllers that systemd delegates to the user. The file is missing until the user's systemd instance starts.
controllers_file=/sys/fs/cgroup/user.slice/user-$uid.slice/user@$uid.service/cgroup.controllers
while [ ! -r "$controllers_file" ] && [ "$seconds_left" -gt 0 ]; do
  sleep 1
  seconds_left=$((seconds_left - 1))
done
[ ! -r "$controllers_file" ] || echo "controllers $(cat "$controllers_file")"
for kind in subuid subgid; do
  [ ! -r "/etc/$kind" ] || while IFS=: read -r owner first count; do
    case $owner in "$user" | "$uid") echo "$kind $first $count" ;; *) echo "other $kind $first $count" ;; esac
  done <"/etc/$kind"
done
[ ! -r /proc/sys/user/max_user_namespaces ] || echo "userns $(cat /proc/sys/user/max_user_namespaces)"
[ ! -r /proc/sys/kernel/unprivileged_userns_clone ] || echo "clone $(cat /proc/sys/kernel/unprivileged_userns_clone)"
if grep -qsx 1 /proc/sys/kernel/apparmor_restrict_unprivileged_userns && ! grep -qs k3s /sys/kernel/security/apparmor/profiles; then echo confined; fi
# A user cannot load modules.
for module in tun fuse overlay br_netfilter; do
  case $(PATH=$PATH:/usr/sbin:/sbin modinfo -n "$module" 2>/dev/null) in /*) echo "module $module" ;; esac
done
[ ! -e "/var/lib/systemd/linger/$user" ] || echo linger
