import { workloadsOf } from '../../../../roles/lib/applications/workloads.js'
import type { Pod } from '../../../../roles/lib/kubernetes/api/kinds.js'

export const now = Date.parse('2027-01-01T00:00:00Z')

const states = {
  ready: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
  starting: { phase: 'Pending' },
  crashing: {
    phase: 'Running',
    containerStatuses: [{ restartCount: 3, state: { waiting: { reason: 'CrashLoopBackOff' } } }],
  },
  unplaced: {
    phase: 'Pending',
    conditions: [
      {
        type: 'PodScheduled',
        status: 'False',
        reason: 'Unschedulable',
        message: '0/2 nodes are available. preemption: none',
      },
    ],
  },
}

/** Parses `NAME@NODE STATE`. The state `ending` is a ready pod that terminates. */
export function podOf(text: string, kind = 'ReplicaSet'): Pod {
  const [name = '', nodeName, state = 'ready'] = text.split(/[@ ]/)
  const time = new Date(now).toISOString()
  return {
    kind: 'Pod',
    metadata: {
      ...{ name: name.replace(/'/g, ''), uid: name, namespace: 'shop', creationTimestamp: time },
      ...(state === 'ending' && { deletionTimestamp: time }),
      ownerReferences: [{ kind, name: kind === 'ReplicaSet' ? 'web-1' : 'web', controller: true }],
    },
    spec: nodeName ? { nodeName } : {},
    status: {
      containerStatuses: [{ containerID: name }],
      ...states[state === 'ending' ? 'ready' : (state as 'ready')],
    },
  }
}

/** Returns the workloads of a cluster that has only `shop/web`. */
export function webOf(kind: string, replicas: number, pods: readonly string[]) {
  const spec = { replicas }
  const ownerReferences = [{ kind, name: 'web', controller: true }]
  return workloadsOf({
    pods: pods.map((pod) => podOf(pod, kind === 'Deployment' ? 'ReplicaSet' : kind)),
    replicasets:
      kind === 'Deployment'
        ? [{ kind: 'ReplicaSet', metadata: { name: 'web-1', namespace: 'shop', ownerReferences }, spec }]
        : [],
    statefulsets:
      kind === 'StatefulSet' ? [{ kind, metadata: { name: 'web', namespace: 'shop' }, spec }] : [],
  })
}
