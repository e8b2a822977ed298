import { defineControl, z } from 'tsplay'
import { givenSettings, requestArgument } from 'tsplay/roles/lib/k3s/docker/request.js'

export const k3sDockerCheckModule = defineControl({
  name: 'k3s_docker_check',
  doc: {
    summary: 'Check the settings of a k3s cluster of Docker containers',
    description: 'Contacts no host, and changes nothing.',
    examples: ['- k3s_docker_check: { cluster: { name: dev, version: v1.37.4+k3s1 } }'],
  },
  args: z.strictObject({ cluster: requestArgument.describe('As for `k3s_docker_cluster`.') }),
  readOnly: true,
  run({ cluster }) {
    givenSettings(cluster)
    return {}
  },
})
