import { kubePreflightTargetsModule } from 'tsplay/roles/preflight/library/kube_preflight_targets.js'
import { formerModule } from '../lib/former-module.js'
import { type WithNetwork, withPorts } from '../lib/former-network.js'

export const former = formerModule(
  'k3s_preflight_targets',
  kubePreflightTargetsModule,
  (args: WithNetwork & { peers: readonly WithNetwork[] }) => ({
    ...withPorts(args),
    peers: args.peers.map(withPorts),
  }),
)
