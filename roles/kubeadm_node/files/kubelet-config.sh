#!/bin/sh
# Other phases migrate the files of the kubelet, such as its flags for v1.35. A server has run them with its control plane.
if [ -z "$(components)" ]; then
  upgrade node
else
  kubeadm upgrade node phase kubelet-config --config /etc/kubernetes/tsplay/upgrade.yaml
fi
