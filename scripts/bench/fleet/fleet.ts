import type { Bench } from '../bench.js'
import { checkRecap } from '../lib/recap.js'
import { formatAndCheck, median } from '../lib/statistics.js'
import { table } from '../page.js'
import { measureTsplay } from '../process.js'
import { withLightCluster } from './light-cluster.js'

/** Host counts. The smallest is used to estimate the fixed cost. */
const sizes = [4, 50, 500] as const

const extract = `- hosts: all
  gather_facts: false
  vars: { addresses: "{{ groups.all | map('extract', hostvars, 'ansible_host') | list }}" }
  tasks:
    - assert: { that: ansible_host in addresses, quiet: true }
`

/** CPU time in seconds, and peak memory in MiB. */
interface Cost {
  readonly cpu: number
  readonly memory: number
}

/** Measures the controller's CPU time and memory for the cluster playbooks at 50 and 500 hosts. */
export const fleet: Bench = {
  name: 'fleet',
  run: {
    on: 'lab',
    measure: (bed) =>
      withLightCluster(bed, async (cluster) => {
        const runs = [
          { name: '`cluster.yaml`, second run', args: ['cluster.yaml'] },
          { name: '`cluster.yaml --check`', args: ['cluster.yaml', '--check'] },
          { name: '`status.yaml`', args: ['status.yaml'] },
          { name: "`map('extract', hostvars, …)`", args: [bed.write('extract.yaml', extract)], rounds: 15 },
          { name: '`scale.yaml`, one new agent', args: ['scale.yaml'], joins: true },
        ].map((run) => ({ ...run, usages: [] as Cost[] }))
        for (const hosts of sizes) {
          const inventory = await cluster.resize(hosts)
          for (const { args, joins, rounds = 1, usages } of runs) {
            const all = [...inventory, ...(joins ? await cluster.newAgent() : []), ...args]
            usages.push(await measure(all, rounds, joins ? hosts + 1 : hosts, joins ? 'any' : 0))
          }
        }
        const head = ['', 'CPU at 4, 50, 500 hosts, s', 'growth', 'memory, MiB', 'growth']
        const rows = runs.map(({ name, usages }) => [
          name,
          ...cells(
            `${name}, CPU`,
            usages.map(({ cpu }) => cpu),
            2,
          ),
          ...cells(
            `${name}, memory`,
            usages.map(({ memory }) => memory),
            0,
          ),
        ])
        return `${table(head, rows)}\n\nEach figure is one run; for \`extract\`, the median of 15.`
      }),
  },
}

async function measure(
  args: readonly string[],
  rounds: number,
  hosts: number,
  changes: 0 | 'any',
): Promise<Cost> {
  const costs: Cost[] = []
  for (let round = 0; round < rounds; round++) {
    const { stdout, usage, seconds } = await measureTsplay([...args, '--output', 'plain'], {
      timeoutMs: 1_800_000,
    })
    checkRecap(stdout, hosts, changes)
    costs.push({ cpu: usage.cpuSeconds, memory: usage.residentKiB / 1024 })
    if (round === 0)
      console.log(`${args.at(-1)}, ${hosts} hosts: ${seconds.toFixed(1)} s, ${JSON.stringify(usage)}`)
  }
  return { cpu: median(costs.map(({ cpu }) => cpu)), memory: median(costs.map(({ memory }) => memory)) }
}

/** Returns two table cells: the measured values, and the growth from 50 to 500 hosts, excluding the fixed cost. */
function cells(what: string, values: readonly number[], digits: number): string[] {
  const [smallest, medium, largest] = values as [number, number, number]
  // Extrapolate to zero hosts, because the smallest cluster also has a per-host cost.
  const fixedCost = smallest - ((medium - smallest) * sizes[0]) / (sizes[1] - sizes[0])
  return [
    values.map((value) => value.toFixed(digits)).join(', '),
    formatAndCheck(what, (largest - fixedCost) / (medium - fixedCost), '≤', 12, 1),
  ]
}
