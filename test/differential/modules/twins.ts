import type { AddressInfo } from 'node:net'
import type { Lab } from '../../lab/lab.js'
import type { ModuleCase } from './case.js'
import { type Comparison, compare, type Step } from './compare.js'
import { generate } from './generate.js'
import { Twin } from './host.js'
import { ansibleOn, type Program, type TaskResult, tsplayOn } from './programs.js'
import { startWeb } from './web.js'

export interface Options {
  /** Limits the cases to these modules. */
  readonly modules?: readonly string[] | undefined
  /** Cases to run besides those of the seeds. */
  readonly fixed?: readonly ModuleCase[]
  /** Lets Ansible start a worker and a Python for each task, as it usually does. */
  readonly hasWorkers?: boolean | undefined
}

const batchSize = 200

const loginOf = ({ user, umask }: ModuleCase): string => `${user} ${umask}`

/** Runs the cases of the seeds with Ansible on server-1 and with tsplay on agent-1. Both hosts are wiped first. */
export async function* compareModules(
  lab: Lab,
  seeds: readonly number[],
  { modules, fixed = [], hasWorkers = false }: Options = {},
): AsyncGenerator<Comparison> {
  const web = await startWeb(lab.hosts[0]!.address.replace(/\d+$/, '1'))
  try {
    const { address, port } = web.address() as AddressInfo
    const all = seeds.map((seed) => generate(seed, `http://${address}:${port}`))
    const cases = all.filter(({ subject }) => modules?.includes(subject.module) ?? true).concat(fixed)
    const packages = [...new Set(['acl', ...cases.flatMap(({ subject }) => subject.packages ?? [])])]
    const [left, right] = [new Twin(lab, 'server-1'), new Twin(lab, 'agent-1')]
    const python = cases.some(({ subject }) => /^(apt|package)/.test(subject.module))
      ? 'python3-apt'
      : 'python3'
    await Promise.all([left.prepare([...packages, python]), right.prepare(packages)])
    const [ansible, tsplay] = [ansibleOn(left, hasWorkers), tsplayOn(right)]
    for (let start = 0; start < cases.length; start += batchSize) {
      const batch = cases.slice(start, start + batchSize)
      const [expected, actual] = await Promise.all([
        runBatch(left, ansible, batch),
        runBatch(right, tsplay, batch),
      ])
      yield* batch.map((one, at) => compare(one, expected[at]!, actual[at]!))
    }
  } finally {
    web.close()
  }
}

/** Returns four steps for each case: the starting state, check mode, the first run and the second run. */
async function runBatch(twin: Twin, program: Program, cases: readonly ModuleCase[]): Promise<Step[][]> {
  await twin.setUp(cases)
  const steps = (await twin.states(cases)).map((state): Step[] => [{ status: 'ok', fields: {}, state }])
  for (const isCheck of [true, false, false]) {
    const results = new Map<number, TaskResult>()
    for (const login of new Set(cases.map(loginOf))) {
      const group = cases.filter((one) => loginOf(one) === login)
      for (const [seed, result] of await program(group, group[0]!, isCheck)) results.set(seed, result)
    }
    for (const [at, state] of (await twin.states(cases)).entries())
      steps[at]!.push({ status: 'skipped', fields: {}, ...results.get(cases[at]!.seed), state })
  }
  return steps
}
