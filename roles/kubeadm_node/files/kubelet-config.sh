#!/bin/sh
# Agents need all upgrade phases, because other phases also migrate kubelet files, such as the flags for v1.35.
# A server has already run those phases when it upgraded its control plane.
if [ -z "$(components)" ]; then
  upgrade node
else
  kubeadm upgrade node phase kubelet-config --config /etc/kubernetes/tsplay/upgrade.yaml
fi
