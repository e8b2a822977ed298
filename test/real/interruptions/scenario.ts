import { stateOf } from '../../lab/lab.js'
import { isolateNetwork } from '../../lab/network.js'
import { options } from '../driver/options.js'
import type { Scenario } from '../driver/scenario.js'
import { LossyCluster } from '../losses/cluster.js'
import { agents, type CommandName } from './commands.js'
import { interrupt, settingsOf } from './generator.js'

/** The commands share one cluster. */
const stepsOf = (
  servers: readonly string[],
  names: readonly CommandName[],
): Scenario<LossyCluster>['steps'] => ({
  create: (cluster) => cluster.create(servers, agents),
  ...Object.fromEntries(
    names.map((name) => [
      name,
      (cluster: LossyCluster) => interrupt(cluster, name, settingsOf({ sample: 2 }), true),
    ]),
  ),
})

export const k3sInterruptions: Scenario<LossyCluster> = {
  lab: { nodes: 5, servers: 3, k3s: options.k3s },
  async prepare(lab) {
    await isolateNetwork(lab.dir, stateOf(lab.dir))
  },
  open: (lab) => new LossyCluster(lab),
  steps: stepsOf(
    ['server-1', 'server-2', 'server-3'],
    ['scale-down', 'scale-up', 'rejoin', 'rejoin-server', 'token', 'certificates', 'encryption', 'restore'],
  ),
}

export const kubeadmInterruptions: Scenario<LossyCluster> = {
  lab: { nodes: 3, servers: 1, kubeadm: true, k3s: '' },
  open: (lab) => new LossyCluster(lab),
  steps: stepsOf(['server-1'], ['scale-down', 'scale-up', 'rejoin', 'certificates', 'restore']),
}
