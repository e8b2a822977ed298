import type { Bench } from './bench.js'
import { workingTree } from './builds.js'
import { type Cluster, createCluster } from './cluster.js'
import { withDelay } from './delay.js'
import { checkRecap } from './lib/recap.js'
import { formatAndCheck, median } from './lib/statistics.js'
import { printComparison, table, writeFigure } from './page.js'
import { type Measured, measureTsplay, type ProcessOptions } from './process.js'
import type { TestBed } from './test-bed.js'

const outputs = ['auto', 'plain'] as const
type Output = (typeof outputs)[number]

/** Runs tsplay with the build and the output of one variant. */
type Start = (args: readonly string[], options?: ProcessOptions) => Promise<Measured>

interface Scenario {
  readonly name: string
  /** The outputs with which the baseline runs too. */
  readonly compared: readonly Output[]
  /** @throws Error if the run has not done its work */
  run(start: Start, cluster: Cluster): Promise<Measured>
}

interface Variant {
  readonly cluster: Cluster
  readonly output: Output
  readonly samples: Measured[]
}

const secondsOf = ({ samples }: Variant): number => median(samples.map(({ seconds }) => seconds))
const cpuOf = ({ samples }: Variant): number => median(samples.map(({ usage }) => usage.cpuSeconds))

/** Measures everyday commands with the live output and with `--output plain`. */
export const commands: Bench = {
  name: 'commands',
  compares: true,
  async measure(bed, { runs = 7, baseline }) {
    const own = await createCluster(bed, workingTree, 0)
    const other = baseline && (await createCluster(bed, baseline, 1))
    const rows: string[][] = []
    const comparisons: [string, number, number][] = []
    for (const [index, scenario] of scenarios(bed).entries()) {
      const variantsOf = (cluster: Cluster, all: readonly Output[]): Variant[] =>
        all.map((output) => ({ cluster, output, samples: [] }))
      const [live, plain] = variantsOf(own, outputs) as [Variant, Variant]
      const others = other ? variantsOf(other, scenario.compared) : []
      for (let round = 0; round < runs; round++)
        for (const variant of [live, plain, ...others]) await addSample(scenario, variant)
      if (index === 0) writeFigure('second-run', `${secondsOf(live).toFixed(1)} s`)
      rows.push([
        scenario.name,
        ...[secondsOf(live), secondsOf(plain)].map((seconds) => seconds.toFixed(2)),
        formatAndCheck(`${scenario.name}, live ÷ plain`, secondsOf(live) / secondsOf(plain), '≤', 1.15),
        cpuOf(live).toFixed(2),
      ])
      for (const before of others) {
        const [now, output] = before.output === 'plain' ? [plain, 'plain'] : [live, 'live']
        comparisons.push([`${scenario.name}, ${output}, s`, secondsOf(now), secondsOf(before)])
        comparisons.push([`${scenario.name}, ${output}, controller CPU, s`, cpuOf(now), cpuOf(before)])
      }
    }
    // The stand-in would use CPU during later benchmarks.
    for (const { name } of [...own.hosts, ...(other?.hosts ?? [])]) await bed.fresh(name)
    if (baseline) printComparison(baseline.name, comparisons)
    const head = ['', 'live, s', '`--output plain`, s', 'live ÷ plain', 'controller CPU, live, s']
    return `${table(head, rows)}\n\nMedians of ${runs} runs.`
  },
}

async function addSample(scenario: Scenario, { cluster, output, samples }: Variant): Promise<void> {
  const start: Start = (args, options) =>
    measureTsplay([...args, '--output', output], { ...options, cwd: cluster.build.root })
  const measured = await scenario.run(start, cluster)
  samples.push({ ...measured, stdout: '' })
  console.log(`${scenario.name}, ${cluster.build.name}, ${output}: ${measured.seconds.toFixed(2)} s`)
}

function scenarios(bed: TestBed): Scenario[] {
  const withoutChanges = async (run: Promise<Measured>, hosts: number): Promise<Measured> => {
    const { stdout } = await run
    // The default output of cluster.yaml has only the last line of the recap.
    if (!stdout.includes(`no changes on ${hosts} hosts, `)) checkRecap(stdout, hosts, 0)
    return run
  }
  const facts = Array.from({ length: 20 }, (_, index) => ({ set_fact: { [`fact_${index}`]: index } }))
  const playbook = bed.write(
    'facts.yaml',
    JSON.stringify([{ hosts: 'all', gather_facts: false, tasks: facts }]),
  )
  const localHosts = bed.write('local.ini', 'host-[1:200] ansible_connection=local\n')
  let labels = 0
  return [
    {
      name: '`cluster.yaml` without changes',
      compared: outputs,
      run: (start, { inventory }) => withoutChanges(start(['-i', inventory, 'cluster.yaml']), 5),
    },
    {
      name: 'the same with 50 ms of delay',
      compared: ['plain'],
      run: (start, { inventory, hosts }) =>
        withDelay(bed, hosts, 50, (more) =>
          withoutChanges(start(['-i', inventory, 'cluster.yaml', ...more]), 5),
        ),
    },
    {
      name: '`status`',
      compared: [],
      async run(start, { inventory, hosts }) {
        const measured = await start(['status', '-i', inventory])
        const missing = hosts.find(({ name }) => !new RegExp(`${name} .*\\bReady\\b`).test(measured.stdout))
        if (missing) throw new Error(`status does not show ${missing.name} as Ready:\n${measured.stdout}`)
        return measured
      },
    },
    {
      name: '`apply` of one label',
      compared: ['auto'],
      async run(start, { inventory, hosts }) {
        const [server, agent, value] = [hosts[0]!.name, hosts.at(-1)!.name, `run-${++labels}`]
        const label = { all: { hosts: { [agent]: { cluster_node_labels: { bench: value } } } } }
        const args = ['apply', '-i', inventory, '-i', bed.write('label.yaml', JSON.stringify(label))]
        const measured = await start(args, { answer: ['Type yes', 'yes'] })
        const node = JSON.parse(await bed.onHost(server, `k3s kubectl get node ${agent} -o json`))
        if (node.metadata.labels.bench !== value)
          throw new Error(`apply has not set the label:\n${measured.stdout}`)
        return measured
      },
    },
    {
      name: '20 `set_fact` on 200 local hosts',
      compared: [],
      run: (start) => withoutChanges(start(['-i', localHosts, playbook]), 200),
    },
  ]
}
