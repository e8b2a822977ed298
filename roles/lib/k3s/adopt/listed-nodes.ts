import { addressesOf } from '../../kubernetes/api/fields.js'
import type { Node } from '../../kubernetes/api/kinds.js'
import { flagsOf } from '../../ownership/k3s/flags.js'
import { maskEnvironment, maskOf, maskSecrets } from '../../ownership/k3s/secrets.js'
import { type Effective, mergeSources } from '../../ownership/k3s/settings.js'

/** A node as reported by the Kubernetes API. */
export interface ListedNode {
  readonly name: string
  /** The node's host name during `init --from`. */
  readonly host: string
  readonly address: string
  readonly internal: string
  readonly server: boolean
  readonly release: string
  /** The settings in the annotations that k3s writes at each start. The environment includes only `K3S_*` variables. */
  readonly annotated: Effective
}

/** Converts the asterisks that k3s writes in place of a secret to a tsplay mask. */
const normalizeMask = (value: string): string => (value === '********' ? maskOf(value) : value)

function annotatedSettings({ metadata: { annotations = {} } }: Node): Effective {
  const words: string[] = JSON.parse(annotations['k3s.io/node-args'] ?? '[]')
  const variables: Record<string, string> = JSON.parse(annotations['k3s.io/node-env'] ?? '{}')
  const environment = Object.entries(variables)
    // Some releases set K3S_DATA_DIR to the directory of their unpacked binaries, which is not a user setting.
    .filter(([name, value]) => name !== 'K3S_DATA_DIR' || !/\/data\/[0-9a-f]{64}$/.test(value))
    .map(([name, value]) => [name, normalizeMask(value)])
  const merged = mergeSources({
    environment: Object.fromEntries(environment),
    files: [],
    flags: flagsOf(words.map(normalizeMask)),
  })
  return { settings: maskSecrets(merged.settings), environment: maskEnvironment(merged.environment) }
}

const addressOf = (node: Node | undefined, type: string) => node && addressesOf(node, type)[0]

/**
 * Converts the API's node objects. If `queriedNode` was reached at its external address, all nodes use external addresses.
 * @param queriedNode the node that tsplay connected to, and the name or address used for the connection
 */
export function listedNodes(
  nodes: readonly Node[],
  queriedNode: { name: string; host: string },
): ListedNode[] {
  const isExternal =
    addressOf(
      nodes.find(({ metadata }) => metadata.name === queriedNode.name),
      'ExternalIP',
    ) === queriedNode.host
  return nodes.map((node) => {
    const { name, labels = {} } = node.metadata
    const internal = addressOf(node, 'InternalIP') ?? name
    return {
      name,
      host: name === queriedNode.name ? queriedNode.host : name === queriedNode.host ? `${name}.node` : name,
      address: (isExternal && addressOf(node, 'ExternalIP')) || internal,
      internal,
      server: ['control-plane', 'master', 'etcd'].some((role) => `node-role.kubernetes.io/${role}` in labels),
      release: node.status?.nodeInfo?.kubeletVersion ?? '',
      annotated: annotatedSettings(node),
    }
  })
}
