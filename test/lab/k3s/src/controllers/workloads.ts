import { createHash, randomUUID } from 'node:crypto'
import type { ServerContext } from '../api/context.js'
import { createObject, deleteObject, listObjects } from '../api/objects.js'
import { findResource, type KubeObject, nodes, pods, type Resource } from '../api/resources.js'
import { localKv } from '../store/store.js'
import { tolerates } from './schedule.js'

const kinds = ['deployments', 'statefulsets', 'daemonsets'].map((name) => findResource(name) as Resource)

function ownedBy(pod: KubeObject, owner: KubeObject): boolean {
  return (pod.metadata.ownerReferences ?? []).some((reference) => reference.uid === owner.metadata.uid)
}

/** Returns the nodes for a DaemonSet: all whose taints it tolerates, including cordoned ones. */
function daemonNodes(owner: KubeObject, all: KubeObject[]): string[] {
  const spec = owner.spec?.template?.spec ?? {}
  return all
    .filter((node) => (node.spec?.taints ?? []).every((taint: never) => tolerates(spec, taint)))
    .map((node) => node.metadata.name)
}

function buildPod(owner: KubeObject, kind: string, nodeName?: string): KubeObject {
  const template = owner.spec?.template ?? {}
  const hash = createHash('sha1').update(JSON.stringify(template)).digest('hex').slice(0, 9)
  const hashPrefix = kind === 'Deployment' ? `${hash}-` : ''
  // A Deployment's pods are owned by a ReplicaSet. None is created, because drain checks only for an owner reference.
  const ownerKind = kind === 'Deployment' ? 'ReplicaSet' : kind
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: `${owner.metadata.name}-${hashPrefix}${randomUUID().slice(0, 5)}`,
      namespace: owner.metadata.namespace ?? 'default',
      labels: { ...template.metadata?.labels },
      ownerReferences: [
        {
          apiVersion: 'apps/v1',
          kind: ownerKind,
          name: owner.metadata.name,
          uid: owner.metadata.uid ?? '',
          controller: true,
        },
      ],
    },
    spec: { ...template.spec, ...(nodeName === undefined ? {} : { nodeName }) },
  }
}

/** Creates and deletes pods to match the desired state of each workload. */
export async function reconcileWorkloads(context: ServerContext): Promise<void> {
  const kv = localKv(context.store)
  const allPods = listObjects(kv, pods)
  const allNodes = listObjects(kv, nodes)
  const owners = new Set<string>()
  for (const kind of kinds)
    for (const owner of listObjects(kv, kind)) {
      owners.add(owner.metadata.uid ?? '')
      const ownedPods = allPods.filter((pod) => ownedBy(pod, owner))
      if (kind.kind === 'DaemonSet') await reconcileDaemonSet(context, owner, ownedPods, allNodes)
      else await reconcileReplicas(context, owner, kind.kind, ownedPods)
    }
  for (const pod of allPods) {
    const reference = pod.metadata.ownerReferences?.find((item) => item.apiVersion === 'apps/v1')
    if (reference !== undefined && !owners.has(reference.uid ?? '')) await deletePod(context, pod)
  }
}

async function deletePod(context: ServerContext, pod: KubeObject): Promise<void> {
  await deleteObject(context.store, pods, pod.metadata.namespace, pod.metadata.name)
}

async function reconcileReplicas(
  context: ServerContext,
  owner: KubeObject,
  kind: string,
  ownedPods: KubeObject[],
): Promise<void> {
  const wanted = Number(owner.spec?.replicas ?? 1)
  for (let i = ownedPods.length; i < wanted; i += 1)
    await createObject(context.store, buildPod(owner, kind), owner.metadata.namespace)
  for (const pod of ownedPods.slice(wanted)) await deletePod(context, pod)
}

async function reconcileDaemonSet(
  context: ServerContext,
  owner: KubeObject,
  ownedPods: KubeObject[],
  all: KubeObject[],
): Promise<void> {
  const wanted = daemonNodes(owner, all)
  for (const name of wanted)
    if (!ownedPods.some((pod) => pod.spec?.nodeName === name))
      await createObject(context.store, buildPod(owner, 'DaemonSet', name), owner.metadata.namespace)
}
