import { defineControl, z } from 'tsplay'
import { text } from 'tsplay/kit'
import { networkArgument, networkText } from 'tsplay/roles/k3s_cluster/lib/network-args.js'
import { preflightTargets } from '../lib/targets.js'

export const k3sPreflightTargetsModule = defineControl({
  name: 'k3s_preflight_targets',
  doc: {
    summary: 'List the ports and connections that a new k3s node needs',
    description:
      'Returns `ports` that must be free on the host, `peers` that it must reach, and `kernel_module`, which the pod network needs. Changes nothing.',
    examples: [
      '- k3s_preflight_targets: { network: <%= k3s_network %>, peers: <%= preflight_peers %> }\n  register: targets',
    ],
  },
  args: z.strictObject({
    network: networkArgument.describe(networkText),
    peers: z.array(z.strictObject({ address: text, network: networkArgument })).describe('The other nodes.'),
  }),
  readOnly: true,
  run({ network, peers }) {
    const others = peers.map((peer) => ({ address: peer.address, kind: peer.network.kind }))
    const { ports, peers: reach, kernelModule } = preflightTargets(network.kind, network.settings, others)
    return { fields: { ports, peers: reach, kernel_module: kernelModule } }
  },
})
