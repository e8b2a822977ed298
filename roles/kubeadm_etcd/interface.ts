import type { EtcdPlan, EtcdRequest } from './lib/types.js'

export interface Params {
  kubeadm_etcd_mode: EtcdRequest['mode']
}

export interface Results {
  kubeadm_etcd_plan: EtcdPlan
}
