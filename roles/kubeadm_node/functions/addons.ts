import { pure } from 'tsplay'

interface Addons {
  readonly dns?: { readonly disabled?: boolean }
  readonly proxy?: { readonly disabled?: boolean }
}

/**
 * Returns the arguments of upload.sh: the addons that kubeadm writes again, and the word `restart` for kube-proxy, which reads
 * its settings only at startup.
 * @param kept the addons that the user has edited, and that kubeadm must leave alone
 */
export const kubeadmAddons = pure(
  ({ dns, proxy }: Addons, restartsProxy: boolean, kept: readonly string[] = []): string[] => {
    const words: string[] = []
    if (!dns?.disabled && !kept.includes('coredns')) words.push('coredns')
    if (!proxy?.disabled && !kept.includes('kube-proxy')) words.push('kube-proxy')
    if (!proxy?.disabled && restartsProxy) words.push('restart')
    return words
  },
)
