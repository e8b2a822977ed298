import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { labDown } from '../../test/lab/lab.js'
import { labDir } from '../../test/lab/paths.js'
import { median } from './lib/statistics.js'
import { isFloor } from './life/floor.js'
import { type Form, type Operation, operationNames, withNeeded } from './life/operations.js'
import { Site } from './life/site.js'
import { isAnsible, type Sample } from './life/tools.js'
import { table } from './page.js'
import { runUnchecked } from './process.js'
import { benchPackages, onInterrupt } from './test-bed.js'

const usage = `Usage: npm run bench:cluster -- [--k3s FOLDER] [--operations A,B] [--rounds N] [--servers N] [--delay MS] CHECKOUT...

Times the life of a cluster: ${operationNames.join(', ')}. The checkouts take turns.
A checkout is a built tsplay, or k3s-ansible. That needs ansible-playbook with its collections on PATH, and k3s-install.sh in the
folder of each version. The word floor stands for a bare script, which needs --k3s and one server. Without --k3s, the stand-in runs.
tsplay runs cluster.yaml and upgrade.yaml. CHECKOUT:apply runs apply --yes instead. If a life fails, its times are dropped, and it runs once more.`

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    k3s: { type: 'string' },
    operations: { type: 'string', default: operationNames.join(',') },
    rounds: { type: 'string', default: '3' },
    servers: { type: 'string', default: '1' },
    delay: { type: 'string', default: '0' },
  },
})
const tools = positionals.map((name) => {
  const path = name.replace(/:apply$/, '')
  const form: Form = path === name ? 'playbook' : 'apply'
  return { name, checkout: isFloor(path) ? path : resolve(path), form }
})
type Tool = (typeof tools)[number]
const checkouts = tools.map(({ checkout }) => checkout)
const names = values.operations.split(',')
const canRun = (checkout: string): boolean =>
  isFloor(checkout)
    ? values.k3s !== undefined && values.servers === '1'
    : isAnsible(checkout) || existsSync(join(checkout, 'dist/runner/cli.cjs'))
const isValid =
  checkouts.length > 0 &&
  checkouts.every(canRun) &&
  names.every((name) => operationNames.includes(name)) &&
  /^\d+$/.test(values.delay) &&
  [values.rounds, values.servers].every((count) => /^[1-9]\d*$/.test(count))
if (!isValid) {
  console.error(usage)
  process.exit(1)
}

const dir = `${labDir()}-real`
const selected = withNeeded(names)
const results: { operation: Operation; tool: Tool; sample: Sample }[] = []

async function runLife(tool: Tool, round: number): Promise<void> {
  const { name, checkout, form } = tool
  const site = await Site.fresh(dir, Number(values.servers), values.k3s, Number(values.delay))
  // Without a local install script, k3s-ansible would try to download it.
  const hasScript = (version: string) => existsSync(join(dir, 'k3s', version, 'k3s-install.sh'))
  if (isAnsible(checkout) && !site.lab.releases.slice(0, 2).every(hasScript)) throw new Error(usage)
  const life: typeof results = []
  try {
    for (const operation of selected) {
      if (values.k3s && (await site.cureStalledCache()))
        console.error(`round ${round}: ${name}: k3s had a stalled cache, which has slowed the last operation`)
      const sample = await operation.run(site, checkout, form)
      if (!sample) continue
      life.push({ operation, tool, sample })
      const { seconds, cpuSeconds } = sample
      console.error(
        `round ${round}: ${name}: ${operation.title}: ${seconds.toFixed(1)} s, CPU ${cpuSeconds.toFixed(1)} s`,
      )
    }
  } catch (error) {
    const cli = join(import.meta.dirname, '../../dist/runner/cli.cjs')
    const status = await runUnchecked([process.execPath, cli, 'status', '-i', site.inventory], {
      timeoutMs: 120_000,
    })
    console.error(status.stdout + status.stderr)
    throw error
  } finally {
    await site.closeProxies()
  }
  results.push(...life)
}

/** k3s with SQLite sometimes stalls its cache of Secrets, which can fail a join. The status of a failed life shows that. */
const runLifeOrRepeat = (tool: Tool, round: number): Promise<void> =>
  runLife(tool, round).catch((error) => {
    console.error(`round ${round}: ${tool.name}: failed, and runs once more: ${error.message}`)
    return runLife(tool, round)
  })

/** Shows the median of each checkout, and the first one's divided by each other's. */
function tableOf(title: string, field: keyof Sample): string {
  const rows = selected.map((operation) => {
    const medians = tools.map((tool) => {
      const found = results.filter((each) => each.operation === operation && each.tool === tool)
      return found.length === 0 ? Number.NaN : median(found.map(({ sample }) => sample[field]))
    })
    const ratios = medians.slice(1).map((other) => medians[0]! / other)
    return [
      operation.title,
      ...[...medians, ...ratios].map((value) => (Number.isNaN(value) ? '' : value.toFixed(2))),
    ]
  })
  return table([title, ...positionals, ...positionals.slice(1).map((name) => `first ÷ ${name}`)], rows)
}

// Further packages need another image, which takes minutes to build.
if (checkouts.some(isAnsible)) process.env.TSPLAY_LAB_PACKAGES ??= benchPackages
onInterrupt(() => labDown(dir))
try {
  for (let round = 1; round <= Number(values.rounds); round++)
    for (const tool of tools) await runLifeOrRepeat(tool, round).finally(() => labDown(dir))
} finally {
  console.log(`${tableOf('time, s', 'seconds')}\n\n${tableOf("controller's CPU, s", 'cpuSeconds')}`)
}
