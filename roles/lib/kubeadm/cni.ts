/** The CNI configuration of each pod network that tsplay installs. */
const ownFiles: Readonly<Record<string, string>> = {
  bridge: '10-tsplay.conflist',
  flannel: '10-flannel.conflist',
  calico: '10-calico.conflist',
}

/** Multus puts its file first, and passes pods on to the next one. */
const isMultus = (name: string): boolean => name.startsWith('00-multus.')

/**
 * Finds CNI configurations that would give pods their addresses instead of the pod network. The runtime takes the first file
 * by name. A running node only gets a warning, because the user may have moved it to another network.
 */
export function cniFindings(files: readonly string[], network: string, isJoined: boolean) {
  const own = ownFiles[network]
  const first = files.filter((name) => name !== own && !isMultus(name)).sort()[0]
  if (own === undefined || first === undefined) return {}
  const path = `/etc/cni/net.d/${first}`
  if (first > own)
    return isJoined
      ? {}
      : { warning: `pods that start before ${network} get their addresses from ${path}: move it away` }
  const text = `leftovers: ${path} comes before the configuration of ${network}, so pods get their addresses from it: move it away`
  return isJoined ? { warning: text } : { problem: text }
}
