import { addressesOf, readinessOf } from '../kubernetes/api/fields.js'
import type { Node } from '../kubernetes/api/kinds.js'
import type { KnownNode } from './cluster-view.js'
import { taintTexts } from './marks.js'
import { recordAnnotation } from './node-record.js'

/** Returns what a Node tells in both distributions. Each of them finds its servers and etcd members in its own way. */
export function knownNodeOf(node: Node): Omit<KnownNode, 'server' | 'etcd' | 'voter'> {
  const { metadata, spec, status } = node
  const [machine, record] = [status?.nodeInfo?.machineID, metadata.annotations?.[recordAnnotation]]
  return {
    name: metadata.name,
    cordoned: spec?.unschedulable === true,
    ready: readinessOf(node) === 'True',
    ...(readinessOf(node) === 'Unknown' && { silent: true }),
    version: status?.nodeInfo?.kubeletVersion || null,
    addresses: addressesOf(node),
    ...(machine && { machine }),
    ...(record && { record }),
    labels: metadata.labels ?? {},
    taints: taintTexts(spec?.taints ?? []),
  }
}
