import type { Bench } from './bench.js'
import { withLargePlaybook } from './large-playbook.js'
import { formatAndCheck, median } from './lib/statistics.js'
import { table } from './page.js'
import { runProcess, tsplay } from './process.js'

const rounds = 5
const manyTasks = 10_000
const largeName = `\`tsplay --syntax-check\` of ${manyTasks.toLocaleString('en')} tasks`
/** The largest shipped playbook, and a small one. */
const playbooks = ['cluster.yaml', 'verify.yaml']

/** Measures the time to start and to check a playbook, compared with starting bare Node.js. */
export const startUp: Bench = {
  name: 'start-up',
  run: {
    on: 'controller',
    measure: () => withLargePlaybook(manyTasks, measure),
  },
}

async function measure(large: string, largeInventory: string): Promise<string> {
  const inventory = ['-i', 'inventories/single.yaml']
  const commands = new Map<string, readonly string[]>([
    ['`node -e 0`', ['node', '-e', '0']],
    ['`tsplay --version`', [...tsplay, '--version']],
    ...playbooks.map((name): [string, string[]] => [
      `\`tsplay --syntax-check ${name}\``,
      [...tsplay, ...inventory, '--syntax-check', name],
    ]),
    [largeName, [...tsplay, '-i', largeInventory, '--syntax-check', large]],
  ])
  const times = new Map([...commands.keys()].map((name) => [name, [] as number[]]))
  // Alternate between the commands, so that temporary load affects all equally.
  for (let round = 0; round < rounds; round++)
    for (const [name, command] of commands) times.get(name)!.push((await runProcess(command)).seconds * 1000)
  return describe(times)
}

function describe(times: ReadonlyMap<string, readonly number[]>): string {
  const bare = median(times.get('`node -e 0`')!)
  const rows = [...times].map(([name, durations]) => [
    name,
    median(durations).toFixed(0),
    (median(durations) - bare).toFixed(0),
  ])
  const overheadMs = median(times.get('`tsplay --version`')!) - bare
  const overNode = formatAndCheck('--version over bare Node.js, ms', overheadMs, '≤', 60, 0)
  const large = formatAndCheck(largeName, median(times.get(largeName)!), '≤', 2000, 0)
  return `${table(['', 'ms', 'ms over bare Node.js'], rows)}

Medians of ${rounds}. \`--version\` over bare Node.js, ms: ${overNode}. The playbook of
${manyTasks.toLocaleString('en')} tasks, ms: ${large}.`
}
