import { type ApplyHost, ModuleFailure } from 'tsplay'
import { refusal, yesNo } from 'tsplay/kit'
import { evictionOptions } from '../../applications/vacate.js'
import { find } from '../../kubernetes/api/list.js'
import { lookAtNodes } from '../copy/look.js'
import { allEnded, runOn } from '../copy/pipe.js'
import * as scripts from '../copy/scripts.js'
import { valuesOf } from '../copy/shell.js'
import { directoryOf, pathOf, volumeNames } from '../provisioned.js'
import { advance, deleteRecord, type MoveRecord } from '../record.js'
import { parking, restorePolicies, switchVolumes } from '../switch.js'
import { onLoss, type Workplace } from '../workplace.js'
import { awaitPods, stopPods } from './pods.js'

/* Each function here can be repeated after any of its steps, so a run and the repair after a killed one take the same way. */

type Step = (values: ReturnType<typeof valuesOf>) => Parameters<ApplyHost['run']>[0]

const hasLeft = async ({ client }: Workplace, node: string): Promise<boolean> =>
  !(await find(client, 'nodes', node, { fields: [] }))

/** Runs a script for each volume on a node. Returns false if its host does not answer, unless the node has left the cluster. */
async function runAt(
  workplace: Workplace,
  node: string,
  { volumes }: MoveRecord,
  step: Step,
): Promise<boolean> {
  const host = workplace.hostOf(node)
  const run = async (): Promise<boolean> => {
    for (const volume of volumes)
      await runOn(host!, step(valuesOf(directoryOf(volume))), `clean up ${pathOf(volume)}`)
    return true
  }
  return (host !== undefined && (await run().catch(onLoss(() => false)))) || hasLeft(workplace, node)
}

/** Whether the target has the directories. They are `gone` if its node has left, or was reinstalled. */
async function stateOfCopy(
  workplace: Workplace,
  { to, volumes }: MoveRecord,
): Promise<'present' | 'gone' | 'unknown'> {
  const look = (
    await lookAtNodes(
      workplace,
      [to.node],
      volumes.map((volume) => pathOf(volume)!),
    )
  ).get(to.node)
  if (!look) return (await hasLeft(workplace, to.node)) ? 'gone' : 'unknown'
  return look.found.values().every(({ kind }) => kind === 'filled' || kind === 'empty') ? 'present' : 'gone'
}

/** Deletes the record if no host has anything left. Returns the nodes that may. */
async function close(
  workplace: Workplace,
  record: MoveRecord,
  cleaned: Readonly<Record<string, boolean>>,
): Promise<string[]> {
  const left = Object.keys(cleaned).filter((node) => !cleaned[node])
  if (left.length === 0) await deleteRecord(workplace.client, record)
  return left
}

/** A restore in place must put the old directory back before a pod can start. Otherwise the pods start first, because a dead target takes long. */
async function undo(workplace: Workplace, record: MoveRecord): Promise<string[]> {
  const { client } = workplace
  const { from, to, volumes } = record
  const discard = () => runAt(workplace, to.node, record, scripts.discard)
  if (record.stage === 'parked') {
    if (from === to.node && !(await discard()))
      throw moveFailure(`the restore of ${volumeNames(volumes)} is unfinished, and ${from} does not answer`)
    await switchVolumes(client, volumes, from)
    await restorePolicies(client, volumes)
    await advance(client, record, { stage: 'copying' })
  }
  const cleaned = { [to.node]: await discard() }
  if (record.reason === 'move') cleaned[from] = await runAt(workplace, from, record, scripts.removeWork)
  return close(workplace, record, cleaned)
}

/** An older datastore can bring back the record of a move, so the source goes only while the target has the volume. */
async function finish(workplace: Workplace, record: MoveRecord): Promise<string[]> {
  const { from, to } = record
  const copy = await stateOfCopy(workplace, record)
  if (copy === 'unknown') return [to.node]
  const cleaned = { [to.node]: await runAt(workplace, to.node, record, scripts.removeWork) }
  if (record.reason === 'move' && copy === 'present')
    cleaned[from] = await runAt(workplace, from, record, scripts.removeSource)
  return close(workplace, record, cleaned)
}

const markCopy = (workplace: Workplace, record: MoveRecord, discardable: boolean): Promise<boolean> =>
  runAt(workplace, record.to.node, record, ({ work }) =>
    scripts.mark({ work, discardable: yesNo(discardable) }),
  )

/** Returns to the source, and returns true, if both directories prove that nothing has written to the copy. */
async function switchBack(workplace: Workplace, record: MoveRecord): Promise<boolean> {
  const { client, hostOf, wait } = workplace
  const { from, to, volumes } = record
  const hosts = [hostOf(from), hostOf(to.node)]
  const isUnwritten = async (): Promise<boolean> => {
    for (const path of volumes.map(pathOf)) {
      const digests = await allEnded(
        hosts.map((host) => runOn(host!, scripts.digestOfWrites({ path: path! }), 'list the volume')),
      )
      if (digests[0] !== digests[1]) return false
    }
    return true
  }
  if (hosts.includes(undefined) || !(await isUnwritten().catch(onLoss(() => false)))) return false
  await switchVolumes(client, volumes, parking)
  const endingOf = () => ({ ...evictionOptions(null), disable_eviction: true })
  if (
    (await stopPods(workplace, volumes, { node: to.node, seconds: wait, endingOf })) ||
    !(await isUnwritten())
  ) {
    await switchVolumes(client, volumes, to)
    return false
  }
  const parked = await advance(client, record, { stage: 'parked' })
  await markCopy(workplace, parked, true)
  await undo(workplace, parked)
  return true
}

export const moveFailure = (cause: string, ...remedies: string[]): ModuleFailure =>
  new ModuleFailure(
    refusal(cause, ...remedies, { text: 'Correct the cause, and try again', repeat: true }),
  ).coded('volume-move')

/** @throws ModuleFailure unless the pods become ready */
async function awaitOrReturn(workplace: Workplace, record: MoveRecord, isReachable: boolean): Promise<void> {
  const { from, to, volumes } = record
  const { problem, hasRun } = await awaitPods(workplace, record, isReachable ? workplace.wait : 0)
  if (problem === undefined) return
  if (!hasRun && isReachable && (await switchBack(workplace, record)))
    throw moveFailure(
      `no container could start on ${to.node}, so ${volumeNames(volumes)} is back on ${from}: ${problem}`,
    )
  throw moveFailure(
    `${volumeNames(volumes)} is on ${to.node} now, but ${problem}. The pod may have written there, so ${from} only keeps the older directory`,
    'Repair the pod, or scale its workload to zero. The next run then finishes the move',
  )
}

/**
 * Finishes a move that has reached its switch, and undoes any other.
 * @returns the nodes that may keep a copy, because their hosts do not answer. The record then stays.
 * @throws ModuleFailure if the pods are not ready on the target
 */
export async function settle(workplace: Workplace, record: MoveRecord): Promise<string[]> {
  const { client } = workplace
  if (record.stage === 'copying' || record.stage === 'parked') return undo(workplace, record)
  if (record.stage === 'moved') return finish(workplace, record)
  const copy = await stateOfCopy(workplace, record)
  if (copy === 'gone') return undo(workplace, await advance(client, record, { stage: 'parked' }))
  if (copy === 'present') await markCopy(workplace, record, false)
  await switchVolumes(client, record.volumes, record.to)
  if (record.reason === 'move') await awaitOrReturn(workplace, record, copy === 'present')
  await restorePolicies(client, record.volumes)
  return finish(workplace, await advance(client, record, { stage: 'moved' }))
}
