import { afterAll, beforeAll, it } from 'vitest'
import { Cluster } from '../../real/driver/cluster.js'
import { planSteps } from '../../real/plans/steps.js'
import { isSlow } from '../../slow.js'
import { openLab } from '../lab.js'
import { ourLabDir } from '../ours.js'
import { program } from '../program.js'
import { root } from '../roles/play.js'

// The recorded plans of k3s. The tests build on each other.
const lab = openLab(ourLabDir())
const cluster = new Cluster(lab, { root, program })
const hosts = ['server-1', 'server-2', 'server-3', 'agent-1', 'agent-2']
const freshHosts = () => Promise.all(hosts.map((host) => lab.fresh(host)))

beforeAll(async () => {
  await freshHosts()
  await Promise.all(hosts.map((host) => lab.install(host, 'ufw')))
  cluster.configure(['server-1'], ['agent-1'])
  // With this setting, the version of the machine's cgroups changes no plan.
  const kubelet = 'kubelet-arg: [fail-cgroupv1=false]'
  cluster.set({ server_config_yaml: kubelet, agent_config_yaml: kubelet, kubeadm_timeout: undefined })
})
afterAll(freshHosts)

/** The plans that protect data. The slow tests compare all. */
const dataSteps = {
  create: () => cluster.play('apply'),
  plansOfClusterInUse: planSteps.plansOfClusterInUse,
}

for (const [name, step] of Object.entries(isSlow ? planSteps : dataSteps))
  it(name, async () => void (await step(cluster)), 600_000)
