import type { Lab } from '../../lab/lab.js'
import { Cluster } from '../driver/cluster.js'
import { options } from '../driver/options.js'
import type { Scenario } from '../driver/scenario.js'
import { demo, nestedSteps } from './nested.js'
import { nodeSteps, serverSteps } from './node.js'
import { policySteps } from './policies.js'

const vm = options.kvm ? 'kvm' : 'emulated'
const open = (lab: Lab) => new Cluster(lab)

export const vmScenarios = {
  'vm-k3s': {
    lab: { vm, nodes: 2, servers: 1, k3s: options.k3s },
    open,
    steps: nodeSteps('k3s'),
  },
  'vm-server': {
    lab: { vm, vmKind: 'server', nodes: 1, servers: 1, k3s: options.k3s },
    open,
    steps: serverSteps,
  },
  'vm-kubeadm': {
    lab: { vm, nodes: 2, servers: 1, kubeadm: true, k3s: '' },
    open,
    steps: nodeSteps('kubeadm', options['cri-dockerd']),
  },
  'vm-policies': {
    lab: { vm, nodes: 2, servers: 1, kubeadm: true, k3s: '' },
    open,
    steps: policySteps,
  },
  'vm-nested': {
    lab: { vm, nodes: 1, servers: 0, k3s: '' },
    open: (lab: Lab) => lab,
    steps: { ...nestedSteps, ...(options.kvm ? { demo } : {}) },
  },
} satisfies Record<string, Scenario | Scenario<Cluster>>
