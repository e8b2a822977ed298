import { parseArgs } from 'node:util'
import { labDir } from '../../lab/paths.js'
import { hasChosenSteps, runScenario, type Scenario, scenarioOptions, scenarioUsage } from '../scenario.js'
import { demo, nestedSteps } from './nested.js'
import { nodeSteps } from './node.js'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    k3s: { type: 'string', default: process.env.TSPLAY_LAB_K3S ?? '' },
    'cri-dockerd': { type: 'string', default: process.env.TSPLAY_LAB_CRI_DOCKERD ?? '' },
    kvm: { type: 'boolean' },
    ...scenarioOptions,
  },
})
const vm = values.kvm ? 'kvm' : 'emulated'

const scenarios: Readonly<Record<string, Scenario>> = {
  k3s: { lab: { vm, nodes: 2, servers: 1, k3s: values.k3s }, steps: nodeSteps('k3s') },
  kubeadm: {
    lab: { vm, nodes: 2, servers: 1, kubeadm: true, k3s: '' },
    steps: nodeSteps('kubeadm', values['cri-dockerd']),
  },
  nested: {
    lab: { vm, nodes: 1, servers: 0, k3s: '' },
    steps: { ...nestedSteps, ...(values.kvm ? { demo } : {}) },
  },
}

const usage = `Usage: npm run test:vm -- [OPTION]... [${Object.keys(scenarios).join(' | ')}]...

  --k3s FOLDER        releases of k3s, required by the scenario k3s; default: $TSPLAY_LAB_K3S
  --cri-dockerd FILE  adds the Docker steps to the scenario kubeadm; default: $TSPLAY_LAB_CRI_DOCKERD
  --kvm               use KVM instead of emulation
${scenarioUsage}`

const names = positionals.length > 0 ? positionals : Object.keys(scenarios)
const isValid = (name: string): boolean =>
  Object.hasOwn(scenarios, name) &&
  (name !== 'k3s' || values.k3s !== '') &&
  hasChosenSteps(scenarios[name]!, values)
if (!names.every(isValid)) {
  console.error(usage)
  process.exit(1)
}
for (const name of names) await runScenario(name, scenarios[name]!, `${labDir()}-vm`, values)
