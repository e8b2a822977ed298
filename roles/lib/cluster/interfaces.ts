/** Matches interfaces created by k3s, container runtimes and pod networks. */
export const virtualInterface = /^(cni|flannel|veth|cali|vxlan|kube-|tunl|cilium|lxc|docker|br-|virbr)/

/** Returns the first of a node's comma-separated addresses. */
export const firstOf = (addresses: string): string => addresses.split(',')[0]!.trim()
