import { cidrContains } from 'tsplay/kit'
import type { ClusterItem } from '../items.js'

export interface StrayPod {
  readonly namespace: string
  readonly name: string
  readonly node: string
  readonly address: string
  readonly subnets: readonly string[]
}

/** Finds the running pods that have an address outside the subnets of their nodes. Other nodes have no route to it. */
export function strayPods(items: readonly ClusterItem[]): StrayPod[] {
  const subnetsOf = new Map(
    items.flatMap(({ kind, metadata, spec }) => (kind === 'Node' ? [[metadata.name, spec?.podCIDRs]] : [])),
  )
  return items
    .filter((item) => item.kind === 'Pod')
    .flatMap(({ metadata: { namespace = '', name }, spec, status }) => {
      if (status?.phase !== 'Running' || spec?.hostNetwork) return []
      const node = spec?.nodeName ?? ''
      const subnets = subnetsOf.get(node)
      const address = status.podIP
      return address && subnets && !subnets.some((subnet) => cidrContains(subnet, address))
        ? { namespace, name, node, address, subnets }
        : []
    })
}
