import { rmSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { labDir } from '../../lab/paths.js'
import { hasChosenSteps, runScenario, type Scenario, scenarioOptions, scenarioUsage } from '../scenario.js'
import { benchDir, withBench } from './bench.js'
import { conformance } from './conformance.js'
import { docker } from './docker.js'
import { replacement } from './replacement.js'
import { terraform } from './terraform.js'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    k3s: { type: 'string', default: process.env.TSPLAY_LAB_K3S ?? '' },
    ...scenarioOptions,
  },
})
const { k3s } = values
const scenarios: Readonly<Record<string, Scenario>> = {
  terraform: { lab: { nodes: 2, servers: 1, k3s: '' }, steps: withBench(terraform) },
  'replace-k3s': { lab: { nodes: 5, servers: 1, k3s }, steps: withBench(replacement) },
  'replace-kubeadm': { lab: { nodes: 5, servers: 1, kubeadm: true, k3s: '' }, steps: withBench(replacement) },
  docker: { lab: { nodes: 1, servers: 1, debian: 13, k3s }, steps: withBench(docker) },
  conformance: { lab: { nodes: 1, servers: 1, kubeadm: true, k3s: '' }, steps: withBench(conformance(k3s)) },
}

const usage = `Usage: npm run test:machines -- [OPTION]... ${Object.keys(scenarios).join(' | ')}

  --k3s FOLDER        releases of k3s, for replace-k3s, docker and conformance; default: $TSPLAY_LAB_K3S
${scenarioUsage}

terraform and replace-* need tofu in PATH.`

const [name = ''] = positionals
const scenario = scenarios[name]
const lacksK3s = k3s === '' && !['terraform', 'replace-kubeadm'].includes(name)
if (!scenario || lacksK3s || !hasChosenSteps(scenario, values)) {
  console.error(usage)
  process.exit(1)
}
const dir = `${labDir()}-machines`
if (!values.continue) rmSync(benchDir(dir), { recursive: true, force: true })
await runScenario(name, scenario, dir, values)
