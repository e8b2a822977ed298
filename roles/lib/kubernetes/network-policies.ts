import { fullName } from './api/fields.js'
import { list } from './api/list.js'
import { concurrent } from './api/module.js'
import type { Client } from './client.js'

/* The API accepts a NetworkPolicy also if no component enforces it. */

/** The name of the objects with which tsplay runs kube-network-policies, in kube-system. */
export const enforcerName = 'tsplay-network-policies'

export interface LivePolicies {
  /** The NetworkPolicies, as NAMESPACE/NAME. */
  readonly policies: readonly string[]
  /** Whether the DaemonSet of tsplay exists. */
  readonly hasOurs: boolean
  /** The images of the other DaemonSets. */
  readonly images: readonly string[]
}

/** @throws ModuleFailure */
export async function readPolicies(client: Client): Promise<LivePolicies> {
  const [policies, daemonSets] = await Promise.all([
    list(concurrent(client), 'networkpolicies', { fields: [] }),
    list(client, 'daemonsets', { fields: ['spec.template.spec.containers.image'] }),
  ])
  const others = daemonSets.filter((each) => fullName(each) !== `kube-system/${enforcerName}`)
  const containers = others.flatMap(({ spec }) => spec?.template?.spec?.containers ?? [])
  return {
    policies: policies.map(fullName),
    hasOurs: others.length < daemonSets.length,
    images: containers.flatMap(({ image }) => image ?? []),
  }
}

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
