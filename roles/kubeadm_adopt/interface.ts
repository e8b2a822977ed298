import type { ResultOf } from 'tsplay/roles/kube_cluster/lib/result.js'
import type { ClusterReading } from './lib/types.js'
import type { kubeadmAdoption } from './library/kubeadm_adoption.js'

export interface Results {
  kubeadm_cluster_reading: ClusterReading
  kubeadm_adoption: ResultOf<typeof kubeadmAdoption>
}
