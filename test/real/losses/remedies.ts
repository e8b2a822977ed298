import assert from 'node:assert/strict'
import type { Diagnosis, Step } from '../../../roles/lib/status/diagnosis/types.js'
import { sleep } from '../../lab/run.js'
import { eventually } from '../driver/eventually.js'
import type { LossyCluster } from './cluster.js'

/** Waits until the first diagnosis has this cause. */
export const diagnosis = (cluster: LossyCluster, cause: Diagnosis['cause']): Promise<Diagnosis> =>
  eventually(
    async () => {
      const { diagnoses } = await cluster.status()
      assert.equal(diagnoses[0]?.cause, cause, JSON.stringify(diagnoses))
      return diagnoses[0]!
    },
    cluster.isReal ? 180_000 : 40_000,
  )

async function byHand(cluster: LossyCluster, text: string, hosts: readonly string[]): Promise<void> {
  if (text.startsWith('Boot ')) await cluster.boot(hosts)
  else if (text.startsWith('Delete ')) cluster.unlist(hosts)
  else if (text.startsWith('List empty servers')) await cluster.substitute(hosts)
  else assert.match(text, /^Make sure that .* off/)
}

/** Runs a command as a user does, with its plan. A restore runs from a new clone. */
export async function runCommand(cluster: LossyCluster, words: readonly string[]): Promise<void> {
  if (words[0] !== 'restore') return void (await cluster.tsplay([...words, '--yes']))
  const clone = cluster.clone()
  await cluster.tsplay([...words, '--check'], { cwd: clone })
  await cluster.tsplay(words, { cwd: clone })
}

const wordsOf = ({ command, options }: NonNullable<Step['run']>): string[] => [
  command === 'cluster' ? 'apply' : command,
  ...Object.entries(options).flatMap(([name, value]) => ['-e', `${name}=${value}`]),
]

/**
 * Follows the steps of a diagnosis about these hosts. Returns the commands that it has run.
 * @param printed the first command of the text, which runs in place of the first command of the steps
 */
export async function follow(
  cluster: LossyCluster,
  steps: readonly Step[],
  subjects: readonly string[],
  printed?: readonly string[],
): Promise<string[]> {
  const first = steps.find(({ run }) => run)
  for (const step of steps) {
    const { text, command, run, hosts } = step
    const consent = /In a script, add (\S+ \S+)$/.exec(text)?.[1]?.split(' ') ?? []
    if (run) await runCommand(cluster, [...((step === first && printed) || wordsOf(run)), ...consent])
    else if (command === null) await byHand(cluster, text, subjects)
    else for (const host of hosts) await cluster.sh(host, command)
  }
  return steps.flatMap(({ command, run }) => run?.command ?? command ?? [])
}

/** Returns the next diagnosis that does not pass by itself, or nothing once the cluster is healthy. */
async function lastingDiagnosis(cluster: LossyCluster): Promise<Diagnosis | undefined> {
  const patienceMs = cluster.isReal ? 20_000 : 4000
  const firstSeen = new Map<string, number>()
  for (const end = Date.now() + patienceMs * 20; ; await sleep(patienceMs / 4)) {
    const began = Date.now()
    const {
      problems,
      diagnoses: [first],
    } = await cluster.status()
    if (problems.length === 0) return undefined
    assert.ok(began < end, `no remedy leads to health:\n${problems.join('\n')}`)
    // A lost node stays Ready for a while after a restore.
    if (first === undefined || /^(Wait|To keep a working node)\b/.test(first.steps[0]!.text)) continue
    if (!firstSeen.has(first.summary)) firstSeen.set(first.summary, began)
    if (began - firstSeen.get(first.summary)! > patienceMs) return first
  }
}

/**
 * Follows the remedies of `status` until the cluster is healthy, and matches its inventory.
 * @param earlier the commands that have run already
 */
export async function recover(cluster: LossyCluster, earlier: readonly string[] = []): Promise<string[]> {
  const commands = [...earlier]
  const followed = new Set<string>()
  for (let next = await lastingDiagnosis(cluster); next; next = await lastingDiagnosis(cluster)) {
    const remedy = JSON.stringify(next.steps)
    assert.ok(!followed.has(remedy), `a remedy is repeated: ${remedy}`)
    followed.add(remedy)
    commands.push(...(await follow(cluster, next.steps, next.hosts, cluster.firstCommand)))
  }
  // The last lines of a restore and of a removal advise apply. After apply, nothing may be left.
  const hasApplied = commands.some((command) => ['apply', 'cluster'].includes(command))
  const { code } = await cluster.tsplay(['plan', '--fail-on-change'], {
    exitCodes: hasApplied ? [0] : [0, 3],
  })
  if (code !== 0) {
    await cluster.tsplay(['apply', '--yes'])
    commands.push('cluster')
  }
  assert.equal(new Set(commands).size, commands.length, `a command is repeated: ${commands}`)
  assert.ok(commands.length <= 2, `more than two commands: ${commands}`)
  await cluster.expectData()
  return commands
}
