import { kubeFirewallPlanModule } from 'tsplay/roles/firewall/library/kube_firewall_plan.js'
import { formerModule } from '../lib/former-module.js'
import { type WithNetwork, withPorts } from '../lib/former-network.js'

export const former = formerModule(
  'k3s_firewall_plan',
  kubeFirewallPlanModule,
  (args: { cluster?: WithNetwork }) => ({ ...args, cluster: args.cluster && withPorts(args.cluster) }),
)
