import { pure } from 'tsplay'

/** Returns the arguments for upload.sh, without the `kept` addons. kube-proxy needs `restart` because it reads its settings only at startup. */
export const kubeadmAddons = pure(
  (
    input: {
      kubeadm_cluster_config: { dns?: { disabled?: boolean }; proxy?: { disabled?: boolean } }
      kubeadm_restarts_proxy: boolean
    },
    kept: readonly string[] = [],
  ) => {
    const { dns, proxy } = input.kubeadm_cluster_config
    const proxyArguments = input.kubeadm_restarts_proxy ? ['kube-proxy', 'restart'] : ['kube-proxy']
    const enabled = [...(dns?.disabled ? [] : ['coredns']), ...(proxy?.disabled ? [] : proxyArguments)]
    return enabled.filter((word) => !kept.includes(word))
  },
)
