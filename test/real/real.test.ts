import { it } from 'vitest'
import { pathOf } from '../support/tools.js'
import { chosenScenarios, options } from './driver/options.js'
import { describeScenario, type Scenario } from './driver/scenario.js'
import { k3sScenarios } from './k3s/scenarios.js'
import { kubeadmScenarios } from './kubeadm/scenarios.js'
import { machineScenarios } from './machines/scenarios.js'
import { networkScenarios } from './network/scenarios.js'
import { isScenario, type Need, needs, registry, type ScenarioName } from './registry.js'
import { vmScenarios } from './vm/scenarios.js'

const scenarios = {
  ...k3sScenarios,
  ...kubeadmScenarios,
  ...networkScenarios,
  ...vmScenarios,
  ...machineScenarios,
}

/** The compiler reports a scenario that only one of the two lists has. */
const scenarioOf = (name: ScenarioName): Scenario<unknown> => scenarios[name] as Scenario<unknown>
const entryOf = (name: keyof typeof scenarios) => registry[name]

const isGiven: Record<Need, boolean> = {
  k3s: options.k3s !== '',
  network: options.k3s !== '' || options.flannel !== '',
  flannel: options.flannel !== '',
  earlier: options.earlier !== '',
  tofu: pathOf('tofu') !== undefined,
}

for (const name of options.all ? Object.keys(registry) : chosenScenarios) {
  if (!isScenario(name))
    throw new Error(`there is no scenario '${name}'; choose from ${Object.keys(registry).join(', ')}`)
  const lacks = entryOf(name).needs.flatMap((need) => (isGiven[need] ? [] : needs[need]))
  if (lacks.length === 0) describeScenario(name, scenarioOf(name))
  else if (options.all) it.skip(`${name} needs ${lacks.join(' and ')}`)
  else throw new Error(`the scenario ${name} needs ${lacks.join(' and ')}`)
}
