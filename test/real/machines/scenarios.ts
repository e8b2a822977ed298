import type { LabSize } from '../../lab/lab.js'
import { Cluster } from '../driver/cluster.js'
import { options } from '../driver/options.js'
import type { Scenario } from '../driver/scenario.js'
import { conformance } from './conformance.js'
import { docker } from './docker.js'
import type { Steps } from './hosts.js'
import { replacement } from './replacement.js'
import { terraform } from './terraform.js'

const { k3s } = options

const scenario = (size: LabSize, steps: Steps): Scenario<Cluster> => ({
  lab: { servers: 1, k3s: '', ...size },
  prepare: (lab) => new Cluster(lab).clear(),
  open: (lab) => new Cluster(lab),
  steps,
})

export const machineScenarios = {
  'k3s-replace': scenario({ nodes: 5, k3s }, replacement),
  'kubeadm-replace': scenario({ nodes: 5, kubeadm: true }, replacement),
  terraform: scenario({ nodes: 2 }, terraform),
  docker: scenario({ nodes: 1, debian: 13, k3s }, docker),
  conformance: scenario({ nodes: 1, kubeadm: true }, conformance(k3s)),
}
