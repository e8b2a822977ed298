import { ModuleFailure } from 'tsplay'
import { expectationsOf, shortfallsOf } from '../../applications/availability.js'
import { pollOrStop } from '../../applications/failure.js'
import { readObjects } from '../../applications/read.js'
import { operatorMs } from '../../applications/vacate.js'
import {
  containersOf,
  isLive,
  isReady,
  isUnschedulable,
  nodeOf,
  reasonOf,
  unreadyText,
  workloadsOf,
} from '../../applications/workloads.js'
import { remove } from '../../kubernetes/api/change.js'
import { claimsOf, fullName, hasEnded } from '../../kubernetes/api/fields.js'
import type { Pod } from '../../kubernetes/api/kinds.js'
import { list } from '../../kubernetes/api/list.js'
import type { Client } from '../../kubernetes/client.js'
import { type EvictionOptions, evict } from '../../kubernetes/eviction.js'
import { runOn } from '../copy/pipe.js'
import { listUsers } from '../copy/scripts.js'
import { liveClaims, pathOf, volumeNames } from '../provisioned.js'
import type { MoveRecord } from '../record.js'
import type { Workplace } from '../workplace.js'

type Volumes = MoveRecord['volumes']

const namespaceOf = (claims: readonly string[]): string => claims[0]!.split('/')[0]!

const mounts = (pod: Pod, claims: readonly string[]): boolean =>
  !hasEnded(pod) && claimsOf(pod).some((claim) => claims.includes(claim))

export const isRunning = (pod: Pod): boolean =>
  containersOf(pod).some(({ containerID, state }) => containerID && !state?.waiting && !state?.terminated)

const hasStarted = (pod: Pod): boolean =>
  containersOf(pod).some(({ containerID, restartCount }) => containerID || restartCount)

/** Lists the pods that have a node, and mount one of these PVCs of a namespace. @throws ModuleFailure */
export async function placedPods(client: Client, claims: readonly string[]): Promise<Pod[]> {
  const pods = claims.length > 0 ? await list(client, 'pods', { namespace: namespaceOf(claims) }) : []
  return pods.filter((pod) => nodeOf(pod) && mounts(pod, claims))
}

async function readTenants(client: Client, claims: readonly string[]) {
  const objects = await readObjects(client, ['spec.volumes.persistentVolumeClaim'], namespaceOf(claims))
  return { workloads: workloadsOf(objects), pods: objects.pods.filter((pod) => mounts(pod, claims)) }
}

/** Returns the workloads that have a ready pod on these volumes. @throws ModuleFailure */
export async function availableWorkloads(client: Client, volumes: Volumes): Promise<MoveRecord['workloads']> {
  const claims = liveClaims(volumes)
  if (claims.length === 0) return []
  const { workloads, pods } = await readTenants(client, claims)
  const own = new Map(
    [...workloads].filter(([, each]) => each.pods.some((pod) => pods.includes(pod) && isReady(pod))),
  )
  return expectationsOf(own, pods.map(nodeOf), false).map(({ name, ready }) => ({ name, ready }))
}

/** How a pod ends: by an eviction or a deletion, without its kubelet, or not at all. */
export type Ending = EvictionOptions | 'force' | 'stays'

/**
 * Ends the pods of parked volumes, and waits until no container has their directories on a node.
 * @returns what is left after the time limit, or undefined
 */
export async function stopPods(
  { host, client, hostOf }: Workplace,
  volumes: Volumes,
  { node, seconds, endingOf }: { node: string; seconds: number; endingOf(pod: Pod): Ending },
): Promise<string | undefined> {
  const step = async (): Promise<string | undefined> => {
    const pods = (await placedPods(client, liveClaims(volumes))).filter((pod) => endingOf(pod) !== 'stays')
    for (const pod of pods) {
      const ending = endingOf(pod)
      if (ending === 'force')
        await remove(client, 'pods', {
          namespace: pod.metadata.namespace,
          names: [pod.metadata.name],
          force: true,
        })
      else if (isLive(pod)) await evict(client, pod, ending as EvictionOptions)
    }
    if (pods.length > 0) return `the pod ${pods.map(fullName).join(', ')} has not ended`
    // A pod that was deleted by force may still run, and one with a hostPath names no PVC.
    for (const path of volumes.map(pathOf)) {
      const users = await runOn(hostOf(node)!, listUsers({ path: path! }), 'list the users of the volume')
      if (users !== '') return `the process ${users.split('\n')[0]} on ${node} still mounts ${path}`
    }
    return undefined
  }
  let lost: ModuleFailure | undefined
  const attempt = (): Promise<string | undefined> =>
    step().catch((error: unknown) => {
      if (!(error instanceof ModuleFailure)) throw error
      if (error.fields.lost) lost = error
      return error.message
    })
  host.waitsFor?.(`the pods of ${volumeNames(volumes)} to end`)
  const left = await pollOrStop(
    host,
    seconds,
    attempt,
    (text) => text === undefined || lost !== undefined,
    0.3,
  )
  if (lost) throw lost
  return left
}

/** A pod that cannot start for this long is not waited for. The scheduler and the kubelet retry sooner. */
const hopelessMs = 60_000

const cannotStart = (pod: Pod): boolean =>
  isUnschedulable(pod) ||
  (!hasStarted(pod) && /^(ErrImage|ImagePull|InvalidImage|CreateContainer)/.test(reasonOf(pod)))

export interface Start {
  /** What is not ready, or undefined. */
  readonly problem: string | undefined
  /** Whether a container has started on the volumes. */
  readonly hasRun: boolean
}

/** Waits until the pods on switched volumes are ready, and their workloads are as available as before. @throws ModuleFailure */
export async function awaitPods(
  { host, client }: Workplace,
  { volumes, workloads: expected }: Pick<MoveRecord, 'volumes' | 'workloads'>,
  seconds: number,
): Promise<Start> {
  const claims = liveClaims(volumes)
  const began = Date.now()
  let [hasRun, hopeful] = [false, began]
  const read = async (): Promise<string | undefined> => {
    const { workloads, pods } = await readTenants(client, claims)
    const live = pods.filter(isLive)
    hasRun ||= pods.some(hasStarted)
    if (live.length === 0 || !live.every(cannotStart)) hopeful = Date.now()
    const judgement = { hasRebooted: false, isEarly: Date.now() - began < operatorMs }
    const [shortfall] = shortfallsOf(
      expected.map((each) => ({ ...each, containers: [] })),
      workloads,
      judgement,
    )
    const own = expected.flatMap(({ name }) => workloads.get(name)?.pods ?? [])
    const unready = live.filter((pod) => own.includes(pod) && !isReady(pod))
    return shortfall?.text ?? (unready.length > 0 ? unreadyText(unready) : undefined)
  }
  if (claims.length === 0) return { problem: undefined, hasRun }
  host.waitsFor?.(`the pods of ${volumeNames(volumes)}`)
  const problem = await pollOrStop(
    host,
    seconds,
    read,
    (text) => text === undefined || Date.now() - hopeful > hopelessMs,
  )
  return { problem, hasRun }
}
