import { cidrContains, ipVersion, isCidr } from 'tsplay/kit'
import { firstOf, virtualInterface } from '../cluster/interfaces.js'
import type { Text } from '../cluster/types.js'
import { type AddressNode, addressOf, type Card, cardWith, isName } from './node.js'

/** The addresses of a node, separated by commas, or the reason why it has none. */
export interface Choice {
  readonly address: Text
  readonly problem: Text
}

/** What the choice for one node needs to know of the others. */
export interface Peers {
  /** Returns another host whose default route has the same address. */
  readonly twinOf: (node: AddressNode) => string | undefined
  /** The address of each installed node. */
  readonly running: readonly string[]
  /** Whether an installed node uses its default route. New nodes then do so, too. */
  readonly useDefaultRoute: boolean
}

/** The NAT card of VirtualBox and QEMU has this address in every guest. */
const natAddress = '10.0.2.15'

const found = (address: Text): Choice => ({ address, problem: null })
const refused = (problem: string): Choice => ({ address: null, problem })

/** Returns the address of an installed node, or null if it has none or its host has lost it. */
export function currentAddress(node: AddressNode): Text {
  const address = node.installed && (node.installed.address ?? node.byDefault)
  return address !== null && cardWith(node, firstOf(address)) ? address : null
}

/** Whether other nodes cannot reach the address of the default route. */
export const isBehindNat = (node: AddressNode, peers: Peers): boolean =>
  node.byDefault === natAddress || peers.twinOf(node) !== undefined

/** Returns one address of the card for each IP family, or null if it lacks one. Addresses in `preferred` come first. */
function addressesOn(
  card: Card | undefined,
  { families }: AddressNode,
  preferred: readonly string[] = [],
): Text {
  const all = (card?.networks ?? []).map(addressOf)
  const sorted = [...all.filter((each) => preferred.some((network) => cidrContains(network, each))), ...all]
  const chosen = families.map((family) => sorted.find((each) => ipVersion(each) === family))
  return chosen.includes(undefined) ? null : chosen.join(',')
}

function inNetwork(node: AddressNode, current: Text): Choice {
  const { networks, cards } = node
  const setting = `cluster_node_network ${networks.join(',')}`
  if (!networks.every(isCidr)) return refused(`${setting} is not a network such as 10.0.0.0/24`)
  const isInside = (address: string) => networks.some((network) => cidrContains(network, address))
  if (current !== null && !isInside(firstOf(current))) {
    const problem = `this node runs with ${current}, outside ${setting}, and keeps its address: remove the variable for this host, or remove the node and join it again`
    return { address: current, problem }
  }
  const card = cards.find((each) => each.networks.map(addressOf).some(isInside))
  const address = current ?? addressesOn(card, node, networks)
  if (address !== null) return found(address)
  const own = cards.flatMap((each) => each.networks).join(', ')
  return refused(
    card
      ? `the network interface ${card.name} in ${setting} lacks an IP family of the pod network: set cluster_node_ip`
      : `this host has no address in ${setting}, only ${own}`,
  )
}

/** Chooses the only card beside the NAT card, or else the only one in the network of the running nodes. */
function besideNat(node: AddressNode, peers: Peers): Choice {
  const natCard = cardWith(node, node.byDefault)
  const others = node.cards.filter(
    (card) => card !== natCard && !virtualInterface.test(card.name) && addressesOn(card, node) !== null,
  )
  const joined = others.filter(({ networks }) =>
    networks.some((network) => peers.running.some((address) => cidrContains(network, address))),
  )
  const [only, second] = joined.length > 0 ? joined : others
  if (only && !second) return found(addressesOn(only, node))
  const twin = peers.twinOf(node)
  if (twin === undefined) return found(node.byDefault)
  const networks = others.map(({ name, networks }) => `${networks[0]} on ${name}`).join(', ')
  return refused(
    `this host and ${twin} have the same address on the default route, ${node.byDefault}, so nodes could not reach each other: ` +
      (only
        ? `set cluster_node_network to one of its other networks (${networks})`
        : 'give the hosts a second network'),
  )
}

/**
 * Chooses the address of a node. The first rule that applies wins: the user's settings, the address of a running node,
 * `cluster_node_network`, the card that the host's name leads to, a card beside a NAT card, and the default route.
 * @param arrival the address at which the SSH connection has arrived
 */
export function chooseAddress(node: AddressNode, peers: Peers, arrival: Text): Choice {
  const givenCard = node.cards.find(({ name }) => name === node.given.card)
  const given = node.given.address ?? addressesOn(givenCard, node)
  const current = currentAddress(node)
  if (given !== null) return found(given)
  if (node.networks.length > 0) return inNetwork(node, current)
  if (current !== null) return found(current)
  const sshCard = isName(node.listed) ? cardWith(node, arrival) : undefined
  const behindNat = isBehindNat(node, peers)
  const followsName = sshCard !== cardWith(node, node.byDefault) && (behindNat || !peers.useDefaultRoute)
  const named = followsName ? addressesOn(sshCard, node, arrival === null ? [] : [arrival]) : null
  if (named !== null) return found(named)
  return behindNat ? besideNat(node, peers) : found(node.byDefault)
}
