import { stateOf } from '../../lab/lab.js'
import { isolateNetwork } from '../../lab/network.js'
import { options } from '../driver/options.js'
import type { Scenario } from '../driver/scenario.js'
import { LossyCluster } from './cluster.js'
import { interruptedRestore, resumedRestore } from './interrupted.js'
import { recover } from './remedies.js'
import { lossCases, pairCases } from './table.js'
import { refusesSecondCluster, whileClientWrites, withoutEachServer } from './without-server.js'

const steps: Scenario<LossyCluster>['steps'] = {
  create: (cluster) => cluster.create(['server-1', 'server-2', 'server-3'], ['agent-1', 'agent-2']),
  ...lossCases,
  ...pairCases,
  'first-replaced': (cluster) => {
    const replace = () => lossCases['first-replaced']!(cluster)
    return cluster.isReal ? whileClientWrites(cluster, replace) : replace()
  },
  withoutEachServer,
  refusesSecondCluster,
  interruptedRestore,
  resumedRestore,
  recover: async (cluster) => void (await recover(cluster)),
}

const shared = { open: (lab: LossyCluster['lab']) => new LossyCluster(lab), steps }

export const k3sLosses: Scenario<LossyCluster> = {
  ...shared,
  lab: { nodes: 9, servers: 6, k3s: options.k3s },
  prepare: (lab) => isolateNetwork(lab.dir, stateOf(lab.dir)),
  order: [
    'create',
    ...Object.keys(lossCases).flatMap((name) =>
      name === 'first-replaced' ? [name, 'withoutEachServer'] : name,
    ),
    ...Object.keys(pairCases),
    'refusesSecondCluster',
  ],
}

export const kubeadmLosses: Scenario<LossyCluster> = {
  ...shared,
  lab: { nodes: 8, servers: 6, kubeadm: true, k3s: '' },
  order: [
    'create',
    'agent-reinstalled',
    'first-reinstalled',
    'refusesSecondCluster',
    'interruptedRestore',
    'resumedRestore',
  ],
}
