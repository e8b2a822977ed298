#!/bin/sh
kubeadm certs renew all --config /etc/kubernetes/tsplay/init.yaml
[ ! -e /etc/kubernetes/manifests/etcd.yaml ] || restart etcd
restart kube-apiserver kube-controller-manager kube-scheduler
