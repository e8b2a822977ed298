import { pure } from 'tsplay'

/** The arguments of upload.sh. kube-proxy reads its settings only at its start. */
export const kubeadmAddons = pure(
  (input: {
    kubeadm_cluster_config: { dns?: { disabled?: boolean }; proxy?: { disabled?: boolean } }
    kubeadm_restarts_proxy: boolean
  }) => {
    const { dns, proxy } = input.kubeadm_cluster_config
    const ofProxy = input.kubeadm_restarts_proxy ? ['kube-proxy', 'restart'] : ['kube-proxy']
    return [...(dns?.disabled ? [] : ['coredns']), ...(proxy?.disabled ? [] : ofProxy)]
  },
)
