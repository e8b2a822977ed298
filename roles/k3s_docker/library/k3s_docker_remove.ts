import { defineModule, z } from 'tsplay'
import { deletion, seconds } from 'tsplay/kit'
import { readHost } from 'tsplay/roles/lib/k3s/docker/docker.js'
import { containersOf } from 'tsplay/roles/lib/k3s/docker/plan.js'
import { requestArgument } from 'tsplay/roles/lib/k3s/docker/request.js'
import { removeContainers, removeNetwork } from 'tsplay/roles/lib/k3s/docker/steps.js'

export const k3sDockerRemoveModule = defineModule({
  name: 'k3s_docker_remove',
  doc: {
    summary: 'Remove a k3s cluster of Docker containers',
    description:
      'Removes the containers, volumes and network that `k3s_docker_cluster` has made. The image stays.',
    examples: ['- k3s_docker_remove: { name: dev }'],
  },
  args: z.strictObject({
    name: requestArgument.shape.name,
    timeout: seconds.default(300).describe('As for `k3s_docker_cluster`.'),
  }),
  probe: (host, { name, timeout }) => readHost(host, name, timeout),
  diff({ name }, found) {
    const containers = containersOf(name, found).map((container) => container.name)
    const network = found.network?.cluster === name
    const summary = [...containers, ...(network ? [`the network ${name}`] : [])].map((each) => deletion(each))
    return summary.length > 0 ? { summary, data: { containers, network } } : undefined
  },
  async apply(host, { name }, { data }) {
    await removeContainers(host, data.containers)
    if (data.network) await removeNetwork(host, name)
    return {}
  },
})
