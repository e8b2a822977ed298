import type { Config } from './config.js'

/** The values that must be equal on all servers, by flag name. They are strings, for easy comparison. */
export type CriticalConfig = Record<string, string>

function network(config: Config, name: string, fallback: string): string {
  const list = config.list(name)
  return list.length === 0 ? fallback : list.join(',')
}

/** Returns k3s's default for `cluster-dns`: the tenth address of the first service network. */
export function defaultDns(serviceCidr: string): string {
  const octets = (serviceCidr.split(',')[0] ?? '').split('/')[0]?.split('.') ?? []
  return octets.length === 4 ? `${octets[0]}.${octets[1]}.${octets[2]}.10` : ''
}

/** Collects the critical values of a server's configuration (CriticalControlArgs in pkg/daemons/config), in k3s's order. */
export function criticalValues(config: Config): CriticalConfig {
  const serviceCidr = network(config, 'service-cidr', '10.43.0.0/16')
  const flag = (name: string): string => String(config.bool(name))
  return {
    'cluster-dns': network(config, 'cluster-dns', defaultDns(serviceCidr)),
    'cluster-cidr': network(config, 'cluster-cidr', '10.42.0.0/16'),
    'cluster-domain': config.str('cluster-domain') ?? 'cluster.local',
    'disable-cloud-controller': flag('disable-cloud-controller'),
    'disable-helm-controller': flag('disable-helm-controller'),
    'disable-network-policy': flag('disable-network-policy'),
    'disable-service-lb': String(config.list('disable').includes('servicelb')),
    'secrets-encryption': flag('secrets-encryption'),
    'secrets-encryption-provider': config.str('secrets-encryption-provider') ?? 'aescbc',
    'embedded-registry': flag('embedded-registry'),
    'flannel-backend': config.str('flannel-backend') ?? 'vxlan',
    'flannel-ipv6-masq': flag('flannel-ipv6-masq'),
    'flannel-external-ip': flag('flannel-external-ip'),
    'egress-selector-mode': config.str('egress-selector-mode') ?? 'agent',
    'service-cidr': serviceCidr,
    'supervisor-metrics': flag('supervisor-metrics'),
  }
}

/** The Go struct fields for networks and addresses. For these, k3s reports the differing byte instead of the flag. */
const fields: Record<string, { list: string; one: string; part: string }> = {
  'cluster-dns': { list: 'ClusterDNSs', one: 'ClusterDNS', part: '' },
  'cluster-cidr': { list: 'ClusterIPRanges', one: 'ClusterIPRange', part: 'IP.' },
  'service-cidr': { list: 'ServiceIPRanges', one: 'ServiceIPRange', part: 'IP.' },
}

/** Splits an IPv4 CIDR into its four address bytes and the number of mask bits in each byte. */
function parseCidr(text: string): { address: number[]; mask: number[] } {
  const [address = '', prefix] = text.split('/')
  const mask =
    prefix === undefined ? [] : [0, 1, 2, 3].map((i) => Math.min(8, Math.max(0, Number(prefix) - i * 8)))
  return { address: address.split('.').map(Number), mask }
}

function differingBytes(theirs: string, ours: string, part: string): string[] {
  const [a, b] = [parseCidr(theirs), parseCidr(ours)]
  return [
    ...a.address.flatMap((byte, i) => (byte === b.address[i] ? [] : [`${part}slice[${12 + i}]`])),
    ...a.mask.flatMap((bits, i) => (bits === b.mask[i] ? [] : [`Mask.slice[${i}]`])),
  ]
}

function differingFields(flag: string, theirs: string, ours: string): string[] {
  const field = fields[flag]
  if (field === undefined) return [flag]
  const [a, b] = [theirs.split(','), ours.split(',')]
  const indexes = Array.from({ length: Math.max(a.length, b.length) }, (_, i) => i)
  const first = differingBytes(a[0] ?? '', b[0] ?? '', field.part).map((byte) => `${field.one}.${byte}`)
  const all = indexes.flatMap((i) => {
    const fieldPath = `${field.list}.slice[${i}]`
    const [one, other] = [a[i], b[i]]
    if (one === undefined || other === undefined) return [fieldPath]
    return differingBytes(one, other, field.part).map((byte) => `${fieldPath}.${byte}`)
  })
  return [...all, ...first]
}

/** Returns the names that k3s reports for the differences between two servers: flags, or bytes of addresses. */
export function criticalMismatch(theirs: CriticalConfig, ours: CriticalConfig): string[] {
  return Object.keys(ours).flatMap((name) => {
    const [one = '', other = ''] = [theirs[name], ours[name]]
    return one === other ? [] : differingFields(name, one, other)
  })
}
