import { defineControl, z } from 'tsplay'
import { name } from 'tsplay/kit'

export const kubeForgetHosts = defineControl({
  name: 'kube_forget_hosts',
  doc: {
    summary: 'Take back what add_host did for some hosts',
    description: 'Later plays see these hosts only as the inventory has them.',
    examples: ['- kube_forget_hosts: { hosts: [agent-3] }'],
  },
  args: z.strictObject({ hosts: z.array(name).describe('The names of the hosts.') }),
  once: true,
  run({ hosts }, control) {
    control.forgetHosts(hosts)
    return {}
  },
})
