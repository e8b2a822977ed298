import { stateOf } from '../../lab/lab.js'
import { isolateNetwork } from '../../lab/network.js'
import { isKubeadm } from '../driver/cluster.js'
import { options } from '../driver/options.js'
import type { Scenario } from '../driver/scenario.js'
import { removeNameServers } from '../k3s/services.js'
import { LossyCluster } from '../losses/cluster.js'
import { allMachines, database, goneWorker, namedVolume, reinstalledWorker } from './backups.js'
import { createLedger } from './ledger.js'
import { deleteClaim, fullTarget, killed, noContainer, powerCuts, rejoin, replace, scale } from './moves.js'

async function create(cluster: LossyCluster): Promise<void> {
  const agents = ['agent-1', 'agent-2']
  cluster.describe(['server-1'], agents)
  cluster.set({ firewall_enable: false, firewall_api_from: undefined })
  if (isKubeadm(cluster)) cluster.setAgents(['agent-2'])
  else cluster.set({ k3s_disable: ['traefik', 'servicelb', 'metrics-server'] })
  await cluster.tsplay(['apply', '--yes'])
  await createLedger(cluster, 'agent-2')
}

const open = (lab: LossyCluster['lab']): LossyCluster =>
  Object.assign(new LossyCluster(lab), { firewall: undefined })

export const k3sVolumes: Scenario<LossyCluster> = {
  lab: { nodes: 6, servers: 2, k3s: options.k3s },
  async prepare(lab) {
    removeNameServers(
      lab,
      lab.hosts.map(({ name }) => name),
    )
    await isolateNetwork(lab.dir, stateOf(lab.dir))
  },
  open,
  steps: {
    ...{ create, scale, replace, rejoin, killed, fullTarget, noContainer, powerCuts },
    ...{ database, namedVolume, reinstalledWorker, goneWorker, allMachines, deleteClaim },
  },
}

export const kubeadmVolumes: Scenario<LossyCluster> = {
  lab: { nodes: 4, servers: 2, kubeadm: true, k3s: '' },
  open,
  steps: { create, reinstalledWorker, allMachines },
}
