import { type ApplyHost, ModuleFailure } from 'tsplay'
import { clusterLabel, runArguments, settingsLabel } from './containers.js'
import { awaitObject, docker, kubectl, readNetwork, readNodes, runJoining, succeeds } from './docker.js'
import { firstServer, type Plan, staleNodes } from './plan.js'
import type { Settings } from './request.js'

export async function removeContainers(host: ApplyHost, names: readonly string[]): Promise<void> {
  if (names.length > 0)
    await docker(host, `remove ${names.join(', ')}`, ['rm', '--force', '--volumes', ...names])
}

export const removeNetwork = (host: ApplyHost, name: string) =>
  docker(host, `remove the network ${name}`, ['network', 'rm', name])

export async function deleteNodes(
  host: ApplyHost,
  cluster: string,
  names: readonly string[],
  limit: number,
): Promise<void> {
  const words = [...kubectl(cluster), 'delete', 'node', '--ignore-not-found', `--timeout=${limit}s`, ...names]
  if (names.length > 0) await docker(host, `delete the nodes ${names.join(', ')}`, words, limit)
}

/** Docker allows static IPs only in an explicit subnet, so a temporary network is created first to find a free subnet. */
async function createNetwork(host: ApplyHost, name: string, settings: Settings): Promise<void> {
  const create = (...options: string[]) =>
    docker(host, `create the network ${name}`, [
      'network',
      'create',
      `--label=${clusterLabel}=${name}`,
      ...options,
      name,
    ])
  const network = (await readNetwork(host, name)) ?? (await create().then(() => readNetwork(host, name)))
  await removeNetwork(host, name)
  await create(`--subnet=${network!.subnet}`, `--label=${settingsLabel}=${JSON.stringify(settings)}`)
}

/** Starts or creates the planned containers and waits until each has registered a node. Does not remove surplus agents. */
export async function bringUp(host: ApplyHost, cluster: string, plan: Plan, limit: number): Promise<void> {
  const { settings, fresh, wanted, create, start, surplus } = plan
  const { image } = settings
  if (create.length > 0 && !(await succeeds(host, ['image', 'inspect', image], limit)))
    await docker(host, `pull ${image}`, ['pull', '--quiet', image], limit)
  await removeContainers(host, plan.discard)
  if (fresh) await createNetwork(host, cluster, settings)
  const { subnet } = (await readNetwork(host, cluster))!
  // Start all containers before waiting for any, because etcd needs a quorum.
  for (const { name, state } of start)
    await docker(host, `start ${name}`, [state === 'paused' ? 'unpause' : 'start', name])
  if (fresh)
    await docker(host, `start ${firstServer(cluster)}`, runArguments(cluster, subnet, settings, wanted[0]!))
  await awaitObject(host, cluster, firstServer(cluster), '/readyz', limit)

  const nodes = await readNodes(host, cluster, limit)
  if (nodes === null)
    throw new ModuleFailure(`the API server of ${cluster} has become unreachable: repeat the command`)
  const joining = create.filter(({ name }) => name !== firstServer(cluster))
  const present = wanted.filter((node) => !joining.includes(node)).map(({ name }) => name)
  await deleteNodes(host, cluster, staleNodes(cluster, nodes.keys(), [...present, ...surplus]), limit)
  const awaitNode = (name: string) => awaitObject(host, cluster, name, `/api/v1/nodes/${name}`, limit)
  for (const node of wanted) {
    if (joining.includes(node))
      await runJoining(host, cluster, node.name, runArguments(cluster, subnet, settings, node), limit)
    // etcd admits one member at a time.
    if (node.role === 'server') await awaitNode(node.name)
  }
  for (const { name } of wanted.filter(({ role }) => role === 'agent')) await awaitNode(name)
}
