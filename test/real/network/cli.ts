import { cpSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { arch } from '../../lab/kubeadm/images.js'
import type { Lab } from '../../lab/lab.js'
import { labDir } from '../../lab/paths.js'
import { runOrThrow } from '../../lab/run.js'
import { labVariables } from '../inventory.js'
import { Cluster } from '../kubeadm/cluster.js'
import { hasChosenSteps, runScenario, type Scenario, scenarioOptions, scenarioUsage } from '../scenario.js'
import { blockedPort } from '../shared/broken.js'
import { privateCards, vagrant } from './cards.js'
import { blocked, subnet } from './faults.js'
import { firewallSteps, firewalls } from './firewalls.js'

type Steps = Readonly<Record<string, (cluster: Cluster) => Promise<void>>>

const scenarios: Readonly<Record<string, Steps>> = {
  ...Object.fromEntries(Object.entries(firewalls).map(([name, firewall]) => [name, firewallSteps(firewall)])),
  vagrant: { vagrant },
  private: { privateCards },
  faults: { blocked, subnet, blockedPort },
}

const usage = `Usage: npm run test:network -- --k3s FOLDER | --flannel FOLDER [OPTION]... [SCENARIO]...

  SCENARIO            ${Object.keys(scenarios).join(', ')}; default: all
  --k3s FOLDER        test k3s, with the oldest release in FOLDER
  --flannel FOLDER    test kubeadm, with kube-flannel.yml and the archives of its images (*.tar) in FOLDER
${scenarioUsage}`

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { ...scenarioOptions, k3s: { type: 'string' }, flannel: { type: 'string' } },
})

/** Returns the variables of a kubeadm cluster whose `airgap_dir` also has flannel. */
async function withFlannel({ vars, dir }: Cluster, folder: string): Promise<Record<string, unknown>> {
  const files = join(dir, 'files')
  await runOrThrow('cp', ['-rs', `${vars.airgap_dir}/.`, files])
  for (const name of readdirSync(folder).filter((each) => each.endsWith('.tar')))
    cpSync(join(folder, name), join(files, String(vars.kubeadm_version), arch, name))
  const manifest = join(folder, 'kube-flannel.yml')
  return {
    airgap_dir: files,
    api_vip: null,
    kubeadm_pod_network: 'flannel',
    kubeadm_network_manifest: manifest,
  }
}

async function configure(lab: Lab): Promise<void> {
  const cluster = new Cluster(lab)
  cluster.configure(['server-1'], ['agent-1'])
  const k3s = () => ({
    distribution: 'k3s',
    k3s_disable: labVariables(lab).k3s_disable,
    extra_server_args: '--cluster-init',
    kubeadm_timeout: undefined,
  })
  cluster.set(values.flannel ? await withFlannel(cluster, values.flannel) : k3s())
}

function scenarioOf(name: string): Scenario {
  const steps = Object.entries(scenarios[name] ?? {}).map(([step, run]) => [
    step,
    (lab: Lab) => run(new Cluster(lab)),
  ])
  const distribution = values.flannel ? { kubeadm: true, k3s: '' } : { k3s: values.k3s ?? '' }
  return {
    lab: { nodes: 3, servers: 1, debian: name === 'firewalld1' ? 12 : 13, ...distribution },
    steps: { configure, ...Object.fromEntries(steps) },
  }
}

const names = positionals.length > 0 ? positionals : Object.keys(scenarios)
const isValid = (name: string) => Object.hasOwn(scenarios, name) && hasChosenSteps(scenarioOf(name), values)
if (!values.k3s === !values.flannel || !names.every(isValid)) {
  console.error(usage)
  process.exit(1)
}
for (const name of names)
  await runScenario(name, scenarioOf(name), `${labDir()}-network`, values).catch((error: Error) => {
    console.log(`FAILED ${name}: ${error.message}`)
    process.exitCode = 1
  })
