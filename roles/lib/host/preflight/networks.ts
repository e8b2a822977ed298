import { cidrContains, cidrCount, cidrsOverlap, ipVersion, isCidr } from 'tsplay/kit'

export interface ClusterNetworks {
  readonly cluster: readonly string[]
  readonly service: readonly string[]
  /** The flags of the controller manager (`kube-controller-manager-arg`). */
  readonly managerArgs: readonly string[]
}

interface Network {
  readonly name: string
  readonly cidr: string
}

/** Checks that the pod and service networks are valid, large enough, and overlap neither each other nor a host address. */
export function networkProblems(
  { cluster, service, managerArgs }: ClusterNetworks,
  addresses: readonly string[],
  nodes: number,
): readonly string[] {
  const all: readonly Network[] = [
    ...cluster.map((cidr) => ({ name: 'cluster-cidr', cidr: cidr.trim() })),
    ...service.map((cidr) => ({ name: 'service-cidr', cidr: cidr.trim() })),
  ]
  const valid = all.filter(({ cidr }) => isCidr(cidr))
  return [
    ...all
      .filter(({ cidr }) => !isCidr(cidr))
      .map(({ name, cidr }) => `networks: ${name} ${cidr} is not a network`),
    ...valid.flatMap((one, at) =>
      valid
        .slice(at + 1)
        .filter((other) => cidrsOverlap(one.cidr, other.cidr))
        .map((other) => `networks: ${one.name} ${one.cidr} and ${other.name} ${other.cidr} overlap`),
    ),
    ...valid.flatMap(({ name, cidr }) =>
      addresses
        .filter((address) => ipVersion(address) !== null && cidrContains(cidr, address))
        .map((address) => `networks: ${name} ${cidr} contains ${address}, an address of this host`),
    ),
    ...sizeProblems(
      valid.filter(({ name }) => name === 'cluster-cidr').map(({ cidr }) => cidr),
      managerArgs.map((arg) => arg.trim().replace(/^--/, '')),
      nodes,
    ),
  ]
}

/** Checks that cluster-cidr can be split into one subnet per node. */
function sizeProblems(
  cidrs: readonly string[],
  managerArgs: readonly string[],
  nodes: number,
): readonly string[] {
  const maskOf = (cidr: string): number => {
    const [family, defaultMask] = cidr.includes(':') ? [6, 64] : [4, 24]
    const pattern = new RegExp(`^node-cidr-mask-size(?:-ipv${family})?=([0-9]+)$`)
    return Number(
      managerArgs.map((arg) => pattern.exec(arg)?.[1]).findLast((found) => found !== undefined) ??
        defaultMask,
    )
  }
  const isDualStack = cidrs.some((cidr) => cidr.includes(':')) && cidrs.some((cidr) => !cidr.includes(':'))
  return [
    ...cidrs.flatMap((cidr) => {
      const [mask, bits] = [maskOf(cidr), Number(cidr.split('/')[1])]
      const subnetCount = cidrCount(cidr, mask)
      return [
        ...(subnetCount < nodes
          ? [
              `networks: cluster-cidr ${cidr} has room for ${subnetCount} nodes with a /${mask} each, not for ${nodes}`,
            ]
          : []),
        ...(cidr.includes(':') && mask - bits > 16
          ? [
              `networks: cluster-cidr ${cidr} is too large for nodes with a /${mask} each: Kubernetes splits at most 16 bits of IPv6; ` +
                `use a /${mask - 16}, or node-cidr-mask-size-ipv6=${bits + 16}`,
            ]
          : []),
      ]
    }),
    ...(isDualStack && managerArgs.some((arg) => arg.startsWith('node-cidr-mask-size='))
      ? [
          'networks: node-cidr-mask-size is for one family, but cluster-cidr has two: use node-cidr-mask-size-ipv4 and node-cidr-mask-size-ipv6',
        ]
      : []),
  ]
}

const familiesOf = (values: readonly string[]): string[] => [
  ...new Set(values.map((value) => (value.includes(':') ? 'IPv6' : 'IPv4'))),
]

/** Checks that the services and the node have the same IP families as the pods. Skips the node if `nodeIps` is empty. */
export function familyProblems({ cluster, service }: ClusterNetworks, nodeIps: readonly string[]): string[] {
  const pods = familiesOf(cluster)
  const services = familiesOf(service).join(' and ')
  const problems = pods
    .filter((family) => nodeIps.length > 0 && !familiesOf(nodeIps).includes(family))
    .map(
      (family) =>
        `networks: cluster-cidr has ${family}, but the node address ${nodeIps.join(',')} does not: add an ${family} address to cluster_node_ip or node-ip, after a comma`,
    )
  if (pods.length > 0 && pods.join(' and ') !== services)
    problems.push(
      `networks: cluster-cidr has ${pods.join(' and ')}, but service-cidr has ${services}: give both the same families, in the same order`,
    )
  return problems
}
