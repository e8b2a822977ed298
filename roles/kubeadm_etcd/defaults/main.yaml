kubeadm_etcd_version: v3.5.26
kubeadm_etcd_mirror: https://github.com/etcd-io/etcd/releases/download
kubeadm_etcd_args: {}
