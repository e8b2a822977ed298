import type { Settings } from '../cluster/types.js'
import type { KubeadmFacts, NodeSettings } from './types.js'

const [plainFile, resolvedFile] = ['/etc/resolv.conf', '/run/systemd/resolve/resolv.conf']

/** Prints the fact `resolver`. A stopped systemd-resolved keeps its file until the next boot. */
export const resolverScript = `if [ -e ${resolvedFile} ] && { systemctl is-active --quiet systemd-resolved || systemctl is-enabled --quiet systemd-resolved; }; then echo resolved
elif grep -qsxF 'resolvConf: ${resolvedFile}' /var/lib/kubelet/config.yaml; then echo inherited
elif grep -qsxF 'resolvConf: ${plainFile}' /etc/kubernetes/tsplay/kubelet/50-tsplay.conf; then echo overridden
fi`

type Wanted = Pick<NodeSettings, 'kubelet' | 'kubeletArgs' | 'patches'>

const isSetByUser = ({ kubelet, kubeletArgs, patches }: Wanted): boolean =>
  'resolvConf' in kubelet ||
  'resolv-conf' in kubeletArgs ||
  patches.some(
    ({ target, patch }) => target === 'kubeletconfiguration' && JSON.stringify(patch).includes('resolvConf'),
  )

/**
 * Returns the kubelet's settings, with `resolvConf` for a host without systemd-resolved. If the first server runs that
 * service, kubeadm gives its file to all nodes, and a kubelet that lacks the file starts no pod.
 * A node that has joined and works without the setting does not get it, because its kubelet would have to restart.
 */
export function withResolver(
  wanted: Wanted,
  { resolver, state, foreign }: Pick<KubeadmFacts, 'resolver' | 'state' | 'foreign'>,
): Settings {
  const isNew = !foreign && state.joined === undefined
  const isNeeded = resolver ? resolver !== 'resolved' : isNew
  return isNeeded && !isSetByUser(wanted) ? { ...wanted.kubelet, resolvConf: plainFile } : wanted.kubelet
}
