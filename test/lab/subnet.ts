import { LabError } from './errors.js'

/** Each lab uses a subnet 10.213.X.0/24. */
const PREFIX = '10.213'

const toNumber = (address: string): number =>
  address.split('.').reduce((sum, octet) => sum * 256 + Number(octet), 0)

const range = (cidr: string): [number, number] => {
  const [address = '', bits = '32'] = cidr.split('/')
  const size = 2 ** (32 - Number(bits))
  const first = Math.floor(toNumber(address) / size) * size
  return [first, first + size - 1]
}

/** Whether two IPv4 ranges (`a.b.c.d/n` or a single address) overlap. */
export const overlap = (a: string, b: string): boolean => {
  const [[firstA, lastA], [firstB, lastB]] = [range(a), range(b)]
  return firstA <= lastB && firstB <= lastA
}

const isFree = (wanted: string, taken: string[]): boolean => !taken.some((cidr) => overlap(wanted, cidr))

/** Extracts the IPv4 ranges from the output of `ip -4 route` and `ip -4 -o addr`. `default` is not treated as a range. */
export const takenRanges = (text: string): string[] =>
  [...text.matchAll(/(?<![\d.])(\d{1,3}(?:\.\d{1,3}){3}(?:\/\d{1,2})?)(?![\d./])/g)].map(
    ([, cidr]) => cidr ?? '',
  )

/**
 * Returns the first three octets of a /24 that overlaps none of the `taken` ranges. The search starts at `seed` (0–255).
 * @throws LabError if all 256 subnets are taken.
 */
export const chooseSubnet = (seed: number, taken: string[]): string => {
  for (let step = 0; step < 256; step++) {
    const subnet = `${PREFIX}.${(seed + step) % 256}`
    if (isFree(`${subnet}.0/24`, taken)) return subnet
  }
  throw new LabError(`no free subnet in ${PREFIX}.0.0/16: take another lab down, or a route away`)
}

/** The default pod and Service ranges of k3s, kubeadm and kubespray. */
const CLUSTER_RANGES = ['10.42.0.0/15', '10.96.0.0/12', '10.244.0.0/16', '10.233.0.0/16']

/** Returns the cluster ranges that overlap none of the `taken` ranges. A controller in a pod needs the others. */
export const freeClusterRanges = (taken: string[]): string[] =>
  CLUSTER_RANGES.filter((ours) => isFree(ours, taken))

/** The range of the last address octet for each kind of host. The bridge uses .1. */
const OCTETS = { server: [11, 49], agent: [51, 199], busybox: [201, 250] } as const

/** Returns the address of the nth (1-based) host of a kind. @throws LabError if that kind's range is exhausted. */
export const addressOf = (subnet: string, kind: keyof typeof OCTETS, nth: number): string => {
  const [first, last] = OCTETS[kind]
  if (first + nth - 1 <= last) return `${subnet}.${first + nth - 1}`
  throw new LabError(`a lab holds at most ${last - first + 1} ${kind} hosts`)
}
