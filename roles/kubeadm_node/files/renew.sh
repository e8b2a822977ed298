#!/bin/sh
# A node that tsplay has not configured lacks this file.
config=/etc/kubernetes/tsplay/init.yaml
if has_signed; then
  install_signed
  systemctl restart kubelet
  wait_until 'the kubelet is healthy' curl -fs --noproxy '*' --max-time "${request_limit:?}" http://127.0.0.1:10248/healthz
  [ -n "$(components)" ] || exit 0
elif [ -e $config ]; then
  kubeadm certs renew all --config $config
else
  kubeadm certs renew all
fi
[ ! -e /etc/kubernetes/manifests/etcd.yaml ] || restart etcd
restart kube-apiserver kube-controller-manager kube-scheduler
