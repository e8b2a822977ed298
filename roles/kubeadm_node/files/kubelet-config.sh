#!/bin/sh
# On an agent, this is all that `kubeadm upgrade node` does.
kubeadm upgrade node phase kubelet-config --config /etc/kubernetes/tsplay/upgrade.yaml
