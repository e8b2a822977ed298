import { defineModule, z } from 'tsplay'
import { bool, int } from 'tsplay/kit'
import { serverUrl } from 'tsplay/roles/lib/cluster/address.js'
import { kubectl, readHost, readNodes, timeOf } from 'tsplay/roles/lib/k3s/docker/docker.js'
import { type Found, type Plan, planCluster } from 'tsplay/roles/lib/k3s/docker/plan.js'
import { requestArgument } from 'tsplay/roles/lib/k3s/docker/request.js'
import { bringUp, deleteNodes, removeContainers } from 'tsplay/roles/lib/k3s/docker/steps.js'

const args = z.strictObject({
  cluster: requestArgument.describe('The cluster. Settings that are not set stay as they are.'),
  shrink: bool.default(false).describe('Remove surplus agents. Drain them first.'),
  timeout: int
    .refine((seconds) => seconds > 0, 'must be positive')
    .default(300)
    .describe('Time limit of each wait, in seconds.'),
})

type Args = z.output<typeof args>

const isNodeReady = (name: string, { nodes, containers }: Found): boolean =>
  /^Ready\b/.test(nodes?.get(name) ?? '') &&
  containers.some((each) => each.name === name && each.state === 'running')

/** @param since the time at which stopped containers were started */
const fieldsOf = ({ cluster }: Args, found: Found, plan: Plan, since?: number) => ({
  url: serverUrl(plan.settings.address, plan.settings.port),
  kubectl: ['docker', ...kubectl(cluster.name)].join(' '),
  nodes: plan.wanted.map(({ name }) => ({
    name,
    since: plan.start.some((container) => container.name === name) ? since : undefined,
  })),
  without_network: plan.settings.server_args.join('=').includes('--flannel-backend=none'),
  surplus: plan.surplus,
  to_drain: plan.surplus.filter((name) => isNodeReady(name, found)),
  to_cordon: plan.surplus.filter((name) => isNodeReady(name, found) && found.nodes?.get(name) === 'Ready'),
})

function summaryOf({ cluster, shrink }: Args, { nodes }: Found, plan: Plan): string[] {
  const names = (list: readonly { name: string }[]) => list.map(({ name }) => name)
  const steps = {
    'create the network': plan.fresh ? [cluster.name] : [],
    'remove the unstarted': plan.discard,
    start: names(plan.start),
    'delete the node': plan.stale,
    [`create from ${plan.settings.image}:`]: names(plan.create),
    remove: shrink ? plan.surplus : [],
  }
  const summary = Object.entries(steps).flatMap(([step, list]) =>
    list.length > 0 ? `${step} ${list.join(', ')}` : [],
  )
  const missing = names(plan.wanted).filter((name) => !nodes?.has(name))
  return summary.length === 0 && missing.length > 0 ? [`finish the start of ${missing.join(', ')}`] : summary
}

export const k3sDockerClusterModule = defineModule({
  name: 'k3s_docker_cluster',
  doc: {
    summary: 'Create, start or resize a k3s cluster of Docker containers',
    description:
      'Waits until each container has a node. Returns `url`, `kubectl` (a command for the host), `without_network`, `nodes` (each with `name`, and `since` ' +
      'if it was started again), `surplus` (agents beyond the wanted number), `to_drain` (those of them that work) and `to_cordon`.',
    examples: ['- k3s_docker_cluster: { cluster: { name: dev, version: v1.37.4+k3s1, agents: 2 } }'],
  },
  args,
  async probe(host, { cluster, timeout }): Promise<Found> {
    return {
      ...(await readHost(host, cluster.name, timeout)),
      nodes: await readNodes(host, cluster.name, timeout),
    }
  },
  diff(args, found) {
    const plan = planCluster(args.cluster, found)
    const summary = summaryOf(args, found, plan)
    return summary.length > 0 ? { summary, data: { found, plan } } : undefined
  },
  result: (args, found) => fieldsOf(args, found, planCluster(args.cluster, found)),
  async apply(host, args, { data: { found, plan } }) {
    const { name } = args.cluster
    const since = await timeOf(host)
    await bringUp(host, name, plan, args.timeout)
    if (args.shrink) {
      // Remove the container first, or its kubelet would register the node again.
      await removeContainers(host, plan.surplus)
      await deleteNodes(host, name, plan.surplus, args.timeout)
    }
    return fieldsOf(
      args,
      { ...found, nodes: found.nodes ?? (await readNodes(host, name, args.timeout)) },
      plan,
      since,
    )
  },
})
