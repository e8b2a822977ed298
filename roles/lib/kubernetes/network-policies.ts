import { outputLines } from 'tsplay/kit'
import { type Client, mustKubectl } from './client.js'

/* The API accepts a NetworkPolicy also if no component enforces it. */

/** The name of the objects with which tsplay runs kube-network-policies, in kube-system. */
export const enforcerName = 'tsplay-network-policies'

/** The arguments of kubectl whose output `parsePolicies` reads. */
export const policyQuery = [
  'get',
  'networkpolicies.networking.k8s.io,daemonsets.apps',
  '--all-namespaces',
  '--output=jsonpath={range .items[*]}{.kind} {.metadata.namespace}/{.metadata.name} {.spec.template.spec.containers[*].image}{"\\n"}{end}',
]

export interface LivePolicies {
  /** The NetworkPolicies, as NAMESPACE/NAME. */
  readonly policies: readonly string[]
  /** Whether the DaemonSet of tsplay exists. */
  readonly hasOurs: boolean
  /** The images of the other DaemonSets. */
  readonly images: readonly string[]
}

export function parsePolicies(lines: readonly string[]): LivePolicies {
  const rows = lines.map((line) => line.trim().split(' '))
  const daemonSets = rows.filter(([kind]) => kind === 'DaemonSet')
  const others = daemonSets.filter(([, name]) => name !== `kube-system/${enforcerName}`)
  return {
    policies: rows.flatMap(([kind, name]) => (kind === 'NetworkPolicy' ? name! : [])),
    hasOurs: others.length < daemonSets.length,
    images: others.flatMap(([, , ...images]) => images),
  }
}

export const readPolicies = async (client: Client): Promise<LivePolicies> =>
  parsePolicies(outputLines((await mustKubectl(client, policyQuery)).stdout))

export const isKubeNetworkPolicies = (component: string): boolean =>
  component.includes('kube-network-policies')

const otherEnforcers = /kube-router|calico|tigera|canal|cilium|antrea|kube-ovn|weave-npc/

/** What is known of a cluster whose pod network may not enforce policies itself. */
export interface PolicySupport {
  /** Whether the user provides the pod network. */
  readonly own_network: boolean
  /** Whether tsplay runs kube-network-policies. */
  readonly has_enforcer: boolean
  /** The hosts whose kernel cannot run it. */
  readonly unfit_hosts: readonly string[]
  /** How to get enforcement. */
  readonly remedy: string
}

export interface PolicyGap {
  readonly cause: string
  readonly remedy: string
}

/**
 * Tells why policies have no effect. An unknown pod network of the user is assumed to enforce them.
 * @param components the images and charts that the user runs
 */
export function policyGap(support: PolicySupport, components: readonly string[]): PolicyGap | undefined {
  if (components.some((name) => otherEnforcers.test(name))) return undefined
  if (support.has_enforcer || components.some(isKubeNetworkPolicies))
    return support.unfit_hosts.length === 0
      ? undefined
      : {
          cause: `the kernel of ${support.unfit_hosts.join(', ')} lacks the module nft_queue, so no NetworkPolicy is enforced for the pods there`,
          remedy: 'Boot a kernel with that module',
        }
  if (support.own_network && !components.some((name) => name.includes('flannel'))) return undefined
  return { cause: 'nothing in the cluster enforces NetworkPolicies', remedy: support.remedy }
}

export const acceptGapAdvice = 'To accept that, set cluster_allow_unenforced_policies: true'
