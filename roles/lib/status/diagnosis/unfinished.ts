import { hostList } from 'tsplay/kit'
import type { UnfinishedOperation } from '../../cluster/types.js'
import { releases } from './drift.js'
import { type Case, type Diagnosis, namesOf, type Patient, playbook, type Step } from './types.js'

type Operation = UnfinishedOperation | 'trial'

/** The name of each operation, and the command that finishes or undoes it. */
const operations: Readonly<
  Record<Operation, readonly [name: string, command: string, options?: Record<string, string | boolean>]>
> = {
  trial: ['the restriction of the API', 'cluster'],
  token: ['the change of the token', 'token'],
  'service-key': [
    'the change of the key of the service accounts',
    'certificates',
    { service_account_key: true },
  ],
  ca: ['the change of the CAs', 'certificates', { ca_dir: 'DIRECTORY' }],
  certificates: ['the rotation of the certificates', 'certificates', { rotate: true }],
  encryption: ['the encryption of the Secrets', 'secrets-encryption', { enable: true }],
  'encryption-key': ['the change of the key of the Secrets', 'secrets-encryption', { rotate: true }],
}

const operationsOf = ({ unfinished = [], table }: Patient): readonly Operation[] =>
  table?.is_on_trial ? ['trial', ...unfinished] : unfinished

/** Names the operations that a run has begun, and not ended. */
export const unfinishedOperations = (state: Case): Diagnosis[] =>
  Object.entries(operations).flatMap(([operation, [name, command, options]]) => {
    const hosts = namesOf(state.hosts.filter((host) => operationsOf(host).includes(operation as Operation)))
    return unfinished(name, hosts, playbook(state, 'Finish it', command, options))
  })

function unfinished(name: string, hosts: readonly string[], step: Step, ...otherwise: Step[]): Diagnosis[] {
  if (hosts.length === 0) return []
  const evidence = [
    `a run has begun it on ${hostList(hosts)}, and was interrupted, has failed, or still runs`,
  ]
  return [
    { cause: 'unfinished', hosts, summary: `${name} is unfinished`, evidence, steps: [step], otherwise },
  ]
}

/** A user can disable a service too, so a removal also needs its label, or a Node that is gone. */
function removals(state: Case): Diagnosis[] {
  const { halfway = {}, spare = [], answered } = state
  const nodes = new Map(state.hosts.map(({ host, node }) => [host, node]))
  const deleted = Object.keys(halfway).filter((host) => halfway[host] === 'removal' && !nodes.get(host))
  const marked = namesOf(state.hosts.filter(({ node }) => node?.cordonedFor === 'removal'))
  const hosts = answered === null ? [] : [...marked, ...deleted]
  const [spares, others] = [
    hosts.filter((host) => spare.includes(host)),
    hosts.filter((host) => !spare.includes(host)),
  ]
  const finish = (names: readonly string[]) =>
    playbook(state, 'Finish it', 'remove-node', { node: names.map((host) => `host/${host}`).join(',') })
  return [
    ...unfinished(`the removal of ${hostList(spares)}`, spares, finish(spares)),
    ...unfinished(
      `the removal of ${hostList(others)}`,
      others,
      playbook(state, 'Undo it', 'cluster'),
      finish(others),
    ),
  ]
}

/** The inventory may lack the version of the upgrade, so the steps are those of a differing version. */
function upgrades(state: Case): Diagnosis[] {
  const hosts = namesOf(state.hosts.filter(({ host }) => state.halfway?.[host] === 'upgrade'))
  const [{ steps = [] } = {}] = releases(state)
  const upgrade = playbook(state, 'Finish it', 'upgrade')
  return unfinished('the upgrade', hosts, upgrade).map((diagnosis) => ({
    ...diagnosis,
    steps: [...steps.filter(({ command }) => command === null), upgrade],
  }))
}

/**
 * Names the unfinished joins, restarts, upgrades, removals and moves of volumes, and a restore that has only stopped nodes.
 * @param faulty the hosts with a fault that would stop their start again
 */
export function unfinishedChanges(state: Case, faulty: readonly string[]): Diagnosis[] {
  const { halfway = {}, spare = [] } = state
  const stopped = Object.keys(halfway).filter((host) => halfway[host] === 'restore')
  const moving = namesOf(state.hosts.filter(({ node }) => node?.movesVolumes))
  const others = [
    ...unfinished('a move or a restore of volumes', moving, playbook(state, 'Finish or undo it', 'cluster')),
    ...removals(state),
    ...upgrades(state),
    ...unfinished(
      'a restore',
      stopped,
      playbook(state, 'Start the nodes with the data that the servers have', 'cluster'),
    ),
  ]
  const named = new Set([...faulty, ...spare, ...others.flatMap(({ hosts }) => hosts)])
  const started = Object.keys(halfway).filter((host) => halfway[host] === 'start' && !named.has(host))
  return [
    ...others,
    ...unfinished(
      `the join or restart of ${hostList(started)}`,
      started,
      playbook(state, 'Finish it', 'cluster'),
    ),
  ]
}
