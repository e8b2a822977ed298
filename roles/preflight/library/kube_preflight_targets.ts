import { defineControl, z } from 'tsplay'
import { bool, text } from 'tsplay/kit'
import { portsArgument, portsText } from 'tsplay/roles/lib/cluster/ports.js'
import { preflightTargets } from 'tsplay/roles/lib/host/preflight/targets.js'

export const kubePreflightTargetsModule = defineControl({
  name: 'kube_preflight_targets',
  doc: {
    summary: 'List the ports and connections that a new node needs',
    description:
      'Returns `ports` that must be free on the host, `peers` that it must reach, and `kernel_module`, which the pod network needs. Changes nothing.',
    examples: [
      '- kube_preflight_targets: { ports: <%= kube_ports %>, peers: <%= preflight_peers %> }\n  register: targets',
    ],
  },
  args: z.strictObject({
    ports: portsArgument.describe(portsText),
    peers: z
      .array(
        z.strictObject({
          address: text,
          ports: portsArgument,
          is_new: bool.optional(),
          closed: z.array(text).optional(),
        }),
      )
      .describe('The other nodes.'),
  }),
  readOnly: true,
  run(given) {
    const { ports, peers: peerTargets, kernelModule } = preflightTargets(given.ports, given.peers)
    return { fields: { ports, peers: peerTargets, kernel_module: kernelModule } }
  },
})
