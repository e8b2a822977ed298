import { stateOf } from '../../lab/lab.js'
import { isolateNetwork } from '../../lab/network.js'
import { options } from '../driver/options.js'
import type { Scenario } from '../driver/scenario.js'
import * as joins from '../k3s/joins.js'
import { LossyCluster } from '../losses/cluster.js'
import { earlierBackup, earlierKept } from '../shared/earlier.js'
import {
  expectStrangerOut,
  growToThreeServers,
  refusedRejoins,
  rejoinAgent,
  replaceDeadAgent,
  restoreWithNewServer,
  scaleDownAndUp,
  sourceSettings,
  startStranger,
} from './lists.js'

async function create(cluster: LossyCluster): Promise<void> {
  cluster.configure(['server-1'], ['agent-1', 'agent-2'])
  await startStranger(cluster)
  await cluster.create(cluster.servers, cluster.agents, sourceSettings(cluster))
}

const steps = {
  ...{ create, scaleDownAndUp, refusedRejoins, rejoinAgent, ...joins },
  ...{ growToThreeServers, replaceDeadAgent, restoreWithNewServer },
}

/** The steps of the earlier release are for a cluster that `--tsplay` has created. */
export const k3sLists: Scenario<LossyCluster> = {
  lab: { nodes: 7, servers: 3, k3s: options.k3s },
  async prepare(lab) {
    await isolateNetwork(lab.dir, stateOf(lab.dir))
  },
  open: (lab) => Object.assign(new LossyCluster(lab), { firewall: 'nftables' }),
  steps: { ...steps, earlierKept, earlierBackup },
  order: Object.keys(steps),
  afterStep: expectStrangerOut,
}

export const kubeadmLists: Scenario<LossyCluster> = {
  lab: { nodes: 4, servers: 1, kubeadm: true, k3s: '' },
  open: (lab) => new LossyCluster(lab),
  steps: { create, scaleDownAndUp, refusedRejoins, rejoinAgent, earlierKept, earlierBackup },
  order: ['create', 'scaleDownAndUp', 'refusedRejoins', 'rejoinAgent'],
  afterStep: expectStrangerOut,
}
