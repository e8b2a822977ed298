import type { EtcdPlan, EtcdRequest } from 'tsplay/roles/lib/kubeadm/etcd/types.js'

export interface Params {
  kubeadm_etcd_mode: EtcdRequest['mode']
}

export interface Results {
  kubeadm_etcd_plan: EtcdPlan
}
