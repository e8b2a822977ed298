import assert from 'node:assert/strict'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { expect } from 'vitest'
import { stringify } from 'yaml'
import { stateOf } from '../../lab/lab.js'
import { type Cluster, isKubeadm } from '../driver/cluster.js'
import { readCluster } from '../driver/inventory.js'
import { readReport } from '../driver/report.js'

/** A command, and how its inventory differs from that of the cluster. */
export interface Situation {
  /** The words after `tsplay`. */
  readonly command: string
  readonly servers?: readonly string[]
  readonly agents?: readonly string[]
  readonly vars?: object
  /** Hosts whose SSH port is closed. */
  readonly unreachable?: readonly string[]
  /** Hosts that are off. */
  readonly lost?: readonly string[]
}

export type Situations = Readonly<Record<string, Situation>>

function writeProject(cluster: Cluster, situation: Situation): string {
  const { servers = cluster.servers, agents = cluster.agents, vars, unreachable = [], lost = [] } = situation
  const groupOf = (names: readonly string[]) => ({
    hosts: Object.fromEntries(
      names.map((name) => [
        name,
        {
          ansible_host: cluster.addressOf(name),
          ...(unreachable.includes(name) && { ansible_port: 1 }),
          ...([...unreachable, ...lost].includes(name) && { ansible_timeout: 2 }),
        },
      ]),
    ),
  })
  const k3s_cluster = {
    children: { server: groupOf(servers), agent: groupOf(agents) },
    vars: { ...readCluster(cluster.inventory).vars, ...vars },
  }
  const path = join(cluster.dir, 'situation/inventory.yaml')
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, stringify({ k3s_cluster }, { version: '1.1' }), { mode: 0o600 })
  return dirname(path)
}

/** Hosts report in any order. */
const sortedSet = <Item>(items: readonly Item[]): Item[] =>
  [...new Set(items.map((item) => JSON.stringify(item)))].sort().map((text) => JSON.parse(text))

/** Returns the object of `tsplay plan -o json`, with one line for each change. */
function fromJson(stdout: string): object {
  const plan = JSON.parse(stdout)
  const lineOf = ({ action, kind, text, hosts, details }: Record<string, string[]>): string =>
    [action, kind, text, hosts!.toSorted().join(), ...details!].filter(Boolean).join(' | ')
  const warnings = plan.warnings.map(({ cause, remedies }: Record<string, unknown>) => ({ cause, remedies }))
  return { ...plan, changes: plan.changes.map(lineOf).sort(), warnings }
}

/** Returns the plan in the events of a run, or its refusal. Nothing of it names a role or a task file. */
function fromEvents(stdout: string, code: number): object {
  const { problems, summaries } = readReport(stdout)
  // A host that is off gives a timeout or no route, by chance.
  if (code === 4)
    return {
      remedies: sortedSet(
        problems.flatMap(({ remedies = [] }) => remedies.filter(({ text }) => !text.startsWith('hint:'))),
      ),
    }
  if (code !== 0)
    return { problems: sortedSet(problems.map(({ code, cause, remedies }) => ({ code, cause, remedies }))) }
  const { lines, data } =
    summaries.find(({ title }) => title === 'Plan') ?? assert.fail('the run has no plan')
  return { lines, data }
}

async function planOf(cluster: Cluster, situation: Situation): Promise<object> {
  const words = situation.command.split(' ')
  const isPlan = words[0] === 'plan'
  const { code, stdout } = await cluster.run(
    [...words, ...(isPlan ? ['--output=json'] : ['--check', '--output=jsonl'])],
    {
      cwd: writeProject(cluster, situation),
      exitCodes: isPlan ? [0] : [0, 2, 4],
    },
  )
  return {
    command: `tsplay ${situation.command}`,
    exitCode: code,
    ...(isPlan ? fromJson(stdout) : fromEvents(stdout, code)),
  }
}

/** Compares the plans of the situations with test/recorded/plans/DISTRIBUTION-STATE.json. `npm run record:plans` rewrites those files. */
export async function expectPlans(cluster: Cluster, state: string, situations: Situations): Promise<void> {
  const plans: Record<string, object> = {}
  for (const [title, situation] of Object.entries(situations)) plans[title] = await planOf(cluster, situation)
  const text = JSON.stringify(plans, null, 2)
    .replaceAll(cluster.lab.dir, 'LAB')
    .replaceAll(`${stateOf(cluster.lab.dir).subnet}.`, '198.51.100.')
    .replace(/\/var\/cache\/tsplay-lab\/\w+\/root/g, 'FILES')
    // This number depends on the kernel of the machine.
    .replace(/-v lists \d+ more changes?/g, '-v lists N more changes')
  const name = `${isKubeadm(cluster) ? 'kubeadm' : 'k3s'}-${state}.json`
  await expect(`${text}\n`).toMatchFileSnapshot(resolve(import.meta.dirname, '../../recorded/plans', name))
}
