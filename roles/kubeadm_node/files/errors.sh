#!/bin/sh
# Prints the last error of the kubelet if it is down, and of each component that has ended since a time.
# Usage: errors.sh EPOCH
if ! systemctl is-active --quiet kubelet; then
  journalctl -q -u kubelet -o cat --no-pager --since "@$1" | grep -E '^([EF][0-9]{4} |Error:)' | tail -n 1 | cut -c 1-500 | sed 's/^/kubelet: /'
fi
for component in etcd kube-apiserver kube-controller-manager kube-scheduler; do
  for log in /var/log/pods/kube-system_"$component"-*/"$component"/*.log; do
    if [ -f "$log" ] && [ "$(stat -c %Y "$log")" -ge "$1" ]; then
      # Each line begins with a time, a stream and a flag.
      grep -E '^[^ ]+ [^ ]+ . (Error: |F[0-9]{4} |E[0-9]{4} .*"command failed"|flag provided but not defined|invalid value |\{"level":"(fatal|panic)")' "$log" | tail -n 1
    fi
  done | sort | tail -n 1 | cut -d ' ' -f 4- | cut -c 1-500 | sed "s/^/$component: /"
done
