import { optionText } from 'tsplay/kit'
import { givenSettings, type Request, refusal, type Settings } from './request.js'

export interface Container {
  readonly name: string
  /** The Docker container state. `created` means that it has never started. */
  readonly state: string
  /** The cluster label, or an empty string if tsplay did not create the container. */
  readonly cluster: string
  /** The TCP ports published on the host. */
  readonly ports: readonly number[]
}

/** The current state of a Docker host. */
export interface Found {
  readonly containers: readonly Container[]
  /** The Docker network named after the cluster. `settings` is missing until the network is recreated with an explicit subnet. */
  readonly network: { readonly cluster: string; readonly subnet: string; readonly settings?: Settings } | null
  /** The status of each node as shown by kubectl, or null if the API does not respond. */
  readonly nodes: ReadonlyMap<string, string> | null
}

export interface NodeSpec {
  readonly name: string
  readonly role: 'server' | 'agent'
  /** The 1-based index among the nodes of this role. */
  readonly number: number
}

export interface Plan {
  readonly settings: Settings
  /** True if no container has run yet, in which case the network is recreated. */
  readonly fresh: boolean
  readonly wanted: readonly NodeSpec[]
  /** Containers that an interrupted run created but never started. */
  readonly discard: readonly string[]
  readonly start: readonly Container[]
  readonly create: readonly NodeSpec[]
  /** Agents in excess of the requested count, highest number first. */
  readonly surplus: readonly string[]
  /** Nodes without a container. */
  readonly stale: readonly string[]
}

export const firstServer = (cluster: string): string => `${cluster}-server-1`

export const containersOf = (cluster: string, { containers }: Found): Container[] =>
  containers.filter((container) => container.cluster === cluster)

const specs = (cluster: string, role: NodeSpec['role'], length: number): NodeSpec[] =>
  Array.from({ length }, (_, at) => ({ name: `${cluster}-${role}-${at + 1}`, role, number: at + 1 }))

const numberOf = (name: string): number => Number(/-agent-(\d+)$/.exec(name)?.[1] ?? 0)

/**
 * Returns the nodes whose container no longer exists, ignoring nodes on other machines. A recreated container has a new node
 * password, so k3s accepts it only after the old node is deleted.
 */
export function staleNodes(
  cluster: string,
  nodes: Iterable<string>,
  containers: readonly string[],
): string[] {
  const nodeNamePattern = new RegExp(`^${cluster}-(?:server|agent)-\\d+$`)
  return [...nodes].filter((name) => nodeNamePattern.test(name) && !containers.includes(name))
}

const recreateHint = (): string =>
  `remove the cluster with ${optionText('k3s_docker_state', 'absent')}, and create it again`

function settingsOf(request: Request, { network }: Found, fresh: boolean): Settings {
  const [given, stored] = [givenSettings(request), network?.settings]
  if (fresh) {
    const defaults = { servers: 1, port: 6443, publish: [], server_args: [], agent_args: [], run_args: [] }
    const { image, ...rest } = { ...defaults, address: request.default_address, ...stored, ...given }
    if (image === undefined)
      throw refusal(`a new cluster needs a version: add ${optionText('k3s_version', 'v1.37.4+k3s1')}`)
    return { image, ...rest }
  }
  if (stored === undefined) throw refusal(`the network ${request.name} is gone: ${recreateHint()}`)
  const differing = (Object.keys(given) as (keyof Settings)[])
    .filter((key) => JSON.stringify(given[key]) !== JSON.stringify(stored[key]))
    // Do not print arguments, which may contain secrets.
    .map((key) => (key.endsWith('_args') ? `other ${key}` : `${key} ${JSON.stringify(stored[key])}`))
  if (differing.length > 0)
    throw refusal(
      `${request.name} has ${differing.join(', ')}, and only the number of agents can change: ${recreateHint()}`,
    )
  return stored
}

/** @throws ModuleFailure if the request conflicts with the containers or networks on this host */
export function planCluster(request: Request, found: Found): Plan {
  const { name } = request
  if (found.network !== null && found.network.cluster !== name)
    throw refusal(`Docker has a network ${name} that tsplay has not made: set another k3s_docker_name`)
  const clusterContainers = containersOf(name, found)
  const startedContainers = clusterContainers.filter(({ state }) => state !== 'created')
  const startedNames = startedContainers.map((container) => container.name)
  const fresh = startedContainers.length === 0
  const settings = settingsOf(request, found, fresh)
  if (!fresh && !startedNames.includes(firstServer(name)))
    throw refusal(`the container ${firstServer(name)} is gone: ${recreateHint()}`)

  const agents =
    request.agents ?? Math.max(0, ...clusterContainers.map((container) => numberOf(container.name)))
  const wanted = [...specs(name, 'server', settings.servers), ...specs(name, 'agent', agents)]
  const isWanted = (container: Container) => wanted.some((spec) => spec.name === container.name)
  for (const other of found.containers.filter(({ cluster }) => cluster !== name)) {
    if (isWanted(other))
      throw refusal(
        `Docker has a container ${other.name} that is not of this cluster: set another k3s_docker_name`,
      )
    if (other.ports.includes(settings.port))
      throw refusal(
        `the container ${other.name} uses port ${settings.port}: ${fresh ? 'set another k3s_docker_port' : 'stop it'}`,
      )
  }
  return {
    settings,
    fresh,
    wanted,
    discard: clusterContainers.filter(({ state }) => state === 'created').map((container) => container.name),
    start: startedContainers.filter((container) => isWanted(container) && container.state !== 'running'),
    create: wanted.filter((spec) => !startedNames.includes(spec.name)),
    surplus: startedNames
      .filter((each) => numberOf(each) > agents)
      .toSorted((a, b) => numberOf(b) - numberOf(a)),
    stale: staleNodes(name, found.nodes?.keys() ?? [], startedNames),
  }
}
