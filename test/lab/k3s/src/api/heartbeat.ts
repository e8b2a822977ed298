import { log, reason } from '../core/log.js'
import { version } from '../core/version.js'
import { localKv } from '../store/store.js'
import type { ServerContext } from './context.js'
import { changeObject, getObject, listObjects } from './objects.js'
import { type KubeObject, nodes, pods } from './resources.js'
import { serverAddresses } from './supervisor.js'

/** The heartbeat that a kubelet sends every second. */
export interface Heartbeat {
  node: string
  ready: boolean
  reason: string
  message: string
  nodeInfo: Record<string, string>
  addresses: { type: string; address: string }[]
  /** True for the first heartbeat after a start, which updates the status even if nothing has changed. */
  first: boolean
}

export interface HeartbeatReply {
  servers: string[]
  version: string
  pods: { namespace: string; name: string; uid: string; image: string }[]
}

interface Condition {
  type: string
  status: string
  reason: string
  message: string
  lastHeartbeatTime?: string
  lastTransitionTime?: string
}

/** Sets a condition, keeping its transition time if the status is unchanged. `force` also updates an identical condition. */
export function setCondition(object: KubeObject, wanted: Condition, force = false): KubeObject {
  const old: Condition[] = object.status?.conditions ?? []
  const before = old.find((condition) => condition.type === wanted.type)
  const same =
    before?.status === wanted.status && before.reason === wanted.reason && before.message === wanted.message
  if (same && !force) return object
  const now = new Date().toISOString().replace(/\.\d+Z$/, 'Z')
  const lastTransitionTime = before?.status === wanted.status ? before.lastTransitionTime : now
  const next = { ...wanted, lastHeartbeatTime: now, lastTransitionTime: lastTransitionTime ?? now }
  const conditions =
    before === undefined ? [...old, next] : old.map((item) => (item === before ? next : item))
  return { ...object, status: { ...object.status, conditions } }
}

function withStatus(node: KubeObject, beat: Heartbeat): KubeObject {
  const status = beat.ready ? 'True' : 'False'
  const ready = { type: 'Ready', status, reason: beat.reason, message: beat.message }
  const next = setCondition(node, ready, beat.first)
  return { ...next, status: { ...next.status, nodeInfo: beat.nodeInfo, addresses: beat.addresses } }
}

/** Handles a kubelet heartbeat: notifies the leader, and updates the node status if it changed. */
export async function handleHeartbeat(context: ServerContext, beat: Heartbeat): Promise<HeartbeatReply> {
  const kv = localKv(context.store)
  const node = getObject(kv, nodes, undefined, beat.node)
  if (node !== undefined) {
    await context.store.forwardToLeader('/beat', { node: beat.node })
    if (JSON.stringify(withStatus(node, beat)) !== JSON.stringify(node))
      await changeObject(context.store, nodes, undefined, beat.node, (old) => withStatus(old, beat))
  }
  const nodePods = listObjects(kv, pods).filter((pod) => pod.spec?.nodeName === beat.node)
  if (beat.ready) await startPods(context, nodePods)
  return {
    servers: serverAddresses(context),
    version,
    pods: nodePods.map((pod) => ({
      namespace: pod.metadata.namespace ?? 'default',
      name: pod.metadata.name,
      uid: pod.metadata.uid ?? '',
      image: String(pod.spec?.containers?.[0]?.image ?? ''),
    })),
  }
}

/** Marks the pending pods of a node as running. */
async function startPods(context: ServerContext, nodePods: KubeObject[]): Promise<void> {
  for (const pod of nodePods.filter((item) => item.status?.phase === 'Pending')) {
    const status = {
      phase: 'Running',
      startTime: new Date().toISOString(),
      conditions: [{ type: 'Ready', status: 'True' }],
      containerStatuses: (pod.spec?.containers ?? []).map((container: { name: string; image: string }) => ({
        name: container.name,
        image: container.image,
        ready: true,
        restartCount: 0,
        state: { running: {} },
      })),
    }
    await changeObject(context.store, pods, pod.metadata.namespace, pod.metadata.name, (old) => ({
      ...old,
      status,
    })).catch((error: unknown) => log('warning', `pod ${pod.metadata.name}: ${reason(error)}`))
  }
}
