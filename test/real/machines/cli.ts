import { rmSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { type LabSize, labDown, labUp, openLab } from '../../lab/lab.js'
import { labDir } from '../../lab/paths.js'
import { Bench, type Steps } from './bench.js'
import { conformance } from './conformance.js'
import { docker } from './docker.js'
import { replacement } from './replacement.js'
import { terraform } from './terraform.js'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    k3s: { type: 'string', default: process.env.TSPLAY_LAB_K3S ?? '' },
    steps: { type: 'string' },
    keep: { type: 'boolean' },
    continue: { type: 'boolean' },
  },
})
const { k3s } = values
const scenarios: Readonly<Record<string, { lab: LabSize; steps: Steps }>> = {
  terraform: { lab: { nodes: 2, servers: 1, k3s: '' }, steps: terraform },
  'replace-k3s': { lab: { nodes: 5, servers: 1, k3s }, steps: replacement },
  'replace-kubeadm': { lab: { nodes: 5, servers: 1, kubeadm: true, k3s: '' }, steps: replacement },
  docker: { lab: { nodes: 1, servers: 1, debian: 13, k3s }, steps: docker },
  conformance: { lab: { nodes: 1, servers: 1, kubeadm: true, k3s: '' }, steps: conformance(k3s) },
}

const usage = `Usage: npm run test:machines -- [OPTION]... ${Object.keys(scenarios).join(' | ')}

  --k3s FOLDER  releases of k3s, for replace-k3s, docker and conformance; default: $TSPLAY_LAB_K3S
  --steps A,B   only these steps of the scenario
  --keep        leave the lab up
  --continue    use the lab that --keep has left

terraform and replace-* need tofu in PATH.`

const [name = ''] = positionals
const scenario = scenarios[name]
const chosen = values.steps?.split(',') ?? Object.keys(scenario?.steps ?? {})
const lacksK3s = k3s === '' && !['terraform', 'replace-kubeadm'].includes(name)
if (!scenario || lacksK3s || !chosen.every((step) => Object.hasOwn(scenario.steps, step))) {
  console.error(usage)
  process.exit(1)
}
const dir = `${labDir()}-machines`
const cleanUp = async () => values.keep || labDown(dir)

Object.assign(process.env, { TSPLAY_JOURNAL: 'none', TSPLAY_KEEP_CONNECTIONS: '0' })
for (const signal of ['SIGINT', 'SIGTERM'])
  process.once(signal, () => cleanUp().finally(() => process.exit(130)))
try {
  if (!values.continue) {
    await labDown(dir)
    rmSync(new Bench(await labUp(scenario.lab, console.error, dir)).dir, { recursive: true })
  }
  const bench = new Bench(openLab(dir))
  for (const step of chosen) {
    const start = Date.now()
    await scenario.steps[step]!(bench)
    console.log(`ok ${step}, ${Math.round((Date.now() - start) / 1000)} s`)
  }
} finally {
  await cleanUp()
}
