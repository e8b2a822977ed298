import { rmSync } from 'node:fs'
import type { LabSize } from '../../lab/lab.js'
import { describeScenarios, lacksK3s, options, type Scenario } from '../scenario.js'
import { Bench, benchDir, type Steps } from './bench.js'
import { conformance } from './conformance.js'
import { docker } from './docker.js'
import { replacement } from './replacement.js'
import { terraform } from './terraform.js'

const { k3s } = options

const scenario = (lab: LabSize, steps: Steps, lacks: string | false = false): Scenario<Bench> => ({
  lab: { servers: 1, k3s: '', ...lab },
  lacks,
  prepare: ({ dir }) => rmSync(benchDir(dir), { recursive: true, force: true }),
  open: (started) => new Bench(started),
  steps,
})

describeScenarios('machines', {
  terraform: scenario({ nodes: 2 }, terraform),
  'replace-k3s': scenario({ nodes: 5, k3s }, replacement, lacksK3s),
  'replace-kubeadm': scenario({ nodes: 5, kubeadm: true }, replacement),
  docker: scenario({ nodes: 1, debian: 13, k3s }, docker, lacksK3s),
  conformance: scenario({ nodes: 1, kubeadm: true }, conformance(k3s), lacksK3s),
})
