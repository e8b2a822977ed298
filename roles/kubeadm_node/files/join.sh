#!/bin/sh
systemctl daemon-reload
systemctl enable kubelet
kubeadm join --config /etc/kubernetes/tsplay/join.yaml
rm -f /run/tsplay-kubeadm/bootstrap.conf
wait_for_components
keep_manifests
