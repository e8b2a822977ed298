import { isIP } from 'node:net'
import type { Text } from '../cluster/types.js'

export interface Card {
  readonly name: string
  /** The addresses with their prefix lengths, without link-local ones and `api_vip`. */
  readonly networks: readonly string[]
}

/** A host whose facts were gathered. */
export interface AddressNode {
  readonly host: string
  readonly server: boolean
  /** The name or address in the inventory. */
  readonly listed: string
  /** Whether the user has set `cluster_node_ip`, or a VPN of the distribution gives the address. */
  readonly isFixed: boolean
  /** The address, or the card, in the user's settings of the distribution. */
  readonly given: { readonly address: Text; readonly card: Text }
  /** `cluster_node_network` */
  readonly networks: readonly string[]
  /** The IP families of the pod network, in its order. */
  readonly families: readonly (4 | 6)[]
  readonly cards: readonly Card[]
  /** The address of the default route. */
  readonly byDefault: Text
  /** Null on a new host. Without an `address`, the node uses that of the default route. */
  readonly installed: { readonly address: Text; readonly endpoints: readonly string[] } | null
}

export const addressOf = (network: string): string => network.split('/')[0]!

export const cardWith = ({ cards }: Pick<AddressNode, 'cards'>, address: Text): Card | undefined =>
  cards.find(({ networks }) => networks.some((network) => addressOf(network) === address))

export const isLoopback = (listed: string): boolean => /^(127(\.\d+){3}|::1|localhost)$/i.test(listed)

export const isName = (listed: string): boolean => isIP(listed) === 0 && !isLoopback(listed)
