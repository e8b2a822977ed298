#!/bin/sh
# Removes the pods that remain after a drain, because their containers could not restart with a different cgroup driver.
# Usage: remove-pods.sh RUNTIME
systemctl stop kubelet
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
