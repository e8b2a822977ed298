kubeadm_etcd_version: null
kubeadm_etcd_mirror: https://github.com/etcd-io/etcd/releases/download
kubeadm_etcd_args: {}
