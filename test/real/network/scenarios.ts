import type { Lab } from '../../lab/lab.js'
import { Cluster } from '../driver/cluster.js'
import { labVariables } from '../driver/inventory.js'
import { options } from '../driver/options.js'
import type { Scenario } from '../driver/scenario.js'
import { blockedPort } from '../shared/broken.js'
import { privateCards, vagrant } from './cards.js'
import { blocked, subnet } from './faults.js'
import { firewallSteps, firewalls } from './firewalls.js'
import { withFlannel } from './flannel.js'

type Steps = Scenario<Cluster>['steps']

async function configure(lab: Lab): Promise<void> {
  const cluster = new Cluster(lab)
  cluster.configure(['server-1'], ['agent-1'])
  const k3s = () => ({
    distribution: 'k3s',
    k3s_disable: labVariables(lab).k3s_disable,
    extra_server_args: '--cluster-init',
    kubeadm_timeout: undefined,
  })
  cluster.set(options.flannel ? await withFlannel(cluster, options.flannel) : k3s())
}

function scenarioOf(steps: Steps, debian: 12 | 13 = 13): Scenario<Cluster> {
  const distribution = options.flannel ? { kubeadm: true, k3s: '' } : { k3s: options.k3s }
  return {
    lab: { nodes: 3, servers: 1, debian, ...distribution },
    prepare: configure,
    open: (lab) => new Cluster(lab),
    steps,
  }
}

export const networkScenarios = {
  'network-none': scenarioOf(firewallSteps(firewalls.none)),
  'network-ufw': scenarioOf(firewallSteps(firewalls.ufw)),
  'network-nftables': scenarioOf(firewallSteps(firewalls.nftables)),
  'network-firewalld1': scenarioOf(firewallSteps(firewalls.firewalld1), 12),
  'network-firewalld2': scenarioOf(firewallSteps(firewalls.firewalld2)),
  'network-vagrant': scenarioOf({ vagrant }),
  'network-private': scenarioOf({ privateCards }),
  'network-faults': scenarioOf({ blocked, subnet, blockedPort }),
}
