import { commandText, ipVersion, type Reason, refusal } from 'tsplay/kit'
import type { ClusterNode } from '../../cluster/cluster-view.js'
import type { Hosts, Text } from '../../cluster/types.js'
import type { Spec } from '../spec.js'
import { type Absence, inventoryHosts, type State } from '../state.js'
import { doubtfulHosts } from './doubt.js'
import { lockout, needsAgent, removeNode } from './ways.js'

export interface SkipRequest {
  /** The hosts that give no answer, and those of them that the user lets the run skip. */
  readonly silent: Hosts
  readonly allowed: Hosts
  /** Hosts and nodes that are never skipped. */
  readonly except: readonly string[]
  /** What a skipped node misses, if it is not the inventory. Only the same command catches that up. */
  readonly misses: Text
  readonly lockout: Text
  /** The pools that the command shrinks, with their hosts. */
  readonly pools: readonly { readonly pool: string; readonly size: number; readonly hosts: Hosts }[]
  /** The hosts that the approved plan skips, if there is one. */
  readonly approved: Hosts | null
}

const isNamed = (names: readonly string[], host: string, node: ClusterNode | undefined): boolean =>
  names.some(
    (name) =>
      name.replace(/^host\//, '') === host || name.replace(/^node\//, '').toLowerCase() === node?.name,
  )

const firstAddresses = (node: ClusterNode | undefined): string[] =>
  [4, 6].flatMap((family) => node?.addresses.find((address) => ipVersion(address) === family) ?? [])

/** Returns the silent agents. A host whose node is a server is none, whatever its group. */
export function absencesOf(spec: Spec, state: State, request: SkipRequest): Absence[] {
  const doubtful = doubtfulHosts(state.nodes, inventoryHosts(spec, state))
  const isUnknown = state.answers.length === 0 && Object.values(state.hosts).some((host) => host?.role)
  return spec.nodes.flatMap(({ host, server, spare }) => {
    if (server || spare || !request.silent.includes(host)) return []
    const node = state.nodes.find((each) => each.host === host)
    if (node?.server || isNamed(request.except, host, node)) return []
    const name = node?.name ?? host
    const mayBeNode = node !== undefined || isUnknown || doubtful.includes(host)
    const label = name === host ? host : `${name} (${host})`
    const warning = `${label} does not respond, and is skipped. It misses ${mayBeNode ? (request.misses ?? 'any change of the inventory') : 'its join'}`
    const skip = {
      text: 'Start the host, or work without it',
      repeat: true,
      options: { cluster_skip_unreachable: true },
    }
    return {
      ...{ host, name, mayBeNode, addresses: firstAddresses(node) },
      skipped: request.allowed.includes(host) ? warning : null,
      remedies: [...(request.lockout && mayBeNode ? [] : [skip]), ...(node ? [removeNode(name)] : [])],
    }
  })
}

/** Refuses what the run cannot do without these agents. kube_plan has the rules that depend on its changes. */
export function skipProblems({ nodes }: State, absences: readonly Absence[], request: SkipRequest): Reason[] {
  const skipped = absences.filter((each) => each.skipped !== null)
  const members = skipped.filter(({ mayBeNode }) => mayBeNode)
  const counted = new Set([...nodes, ...members].map(({ host }) => host))
  const shrunk = request.pools.filter(
    ({ size, hosts }) => hosts.filter((host) => counted.has(host)).length > size,
  )
  const growing = request.pools.filter(
    ({ size, hosts }) => hosts.filter((host) => counted.has(host)).length < size,
  )
  const successors = skipped.filter(
    ({ host, mayBeNode }) => !mayBeNode && growing.some(({ hosts }) => hosts.includes(host)),
  )
  const unapproved = skipped.filter(({ host }) => request.approved?.includes(host) === false)
  return [
    ...members.flatMap(({ host, name }) => {
      if (request.lockout) return lockout(request.lockout, name)
      const { pool } = shrunk.find(({ hosts }) => hosts.includes(host)) ?? {}
      return pool ? needsAgent(`the pool ${pool} cannot shrink while ${name} does not respond`, name) : []
    }),
    ...shrunk.flatMap(({ pool }) =>
      successors.map(({ name }) =>
        refusal(
          `the pool ${pool} cannot shrink while ${name}, which should take its pods, does not respond`,
          'Start the host, or lower the size of its pool',
        ),
      ),
    ),
    ...unapproved.map(({ name }) =>
      refusal(`${name} no longer responds, and the approved plan does not skip it`, {
        text: 'Repeat the command',
        repeat: true,
      }),
    ),
  ]
}

/** The last lines of a run. */
export const closingLines = (names: readonly string[], misses: Text): string[] => [
  `Warning: this run has left out ${names.join(', ')}, which did not respond.`,
  `Once a host is back, ${misses ? 'repeat the command for it' : `run ${commandText('cluster')}`}.`,
]
