import { uncheckedLabel } from '../../cluster/marks.js'
import { create, patch, remove } from '../../kubernetes/api/change.js'
import { listWarnings } from '../../kubernetes/api/events.js'
import type { Pod } from '../../kubernetes/api/kinds.js'
import { list, onFailure } from '../../kubernetes/api/list.js'
import type { Client } from '../../kubernetes/client.js'
import { poll } from '../../kubernetes/readiness.js'
import { type CheckedNode, namespace, podOf, type StartedPods } from './pods.js'

const ownPods = { namespace, labelSelector: uncheckedLabel }

const labelNodes = (client: Client, names: readonly string[], value: string | null): Promise<void> =>
  patch(client, 'nodes', { names }, { metadata: { labels: { [uncheckedLabel]: value } } })

const deletePods = (client: Client): Promise<boolean> => remove(client, 'pods', { ...ownPods, force: true })

/** A new cluster has no service account yet, and a killed run leaves its pods. */
const isTemporary = (cause: string): boolean => /service ?account|AlreadyExists|etcdserver/.test(cause)

/** Creates the pods. Returns why the cluster refuses them, or null. */
function createPods(client: Client, pods: readonly object[], seconds: number): Promise<string | null> {
  const send = (): Promise<string | null> => create(client, pods).then(() => null, onFailure(String))
  const isFinal = (refusal: string | null): boolean => refusal === null || !isTemporary(refusal)
  const attempt = async (): Promise<string | null> => {
    const refusal = await send()
    if (isFinal(refusal)) return refusal
    await deletePods(client).catch(onFailure(() => {}))
    // The deletion has removed this cause, so it must not use up the last attempt.
    return refusal!.includes('AlreadyExists') ? send() : refusal
  }
  return poll(client.host, { wait_timeout: seconds, wait_sleep: 1 }, attempt, isFinal)
}

const awaitsAddress = ({ status }: Pod): boolean =>
  !status?.podIP && (status?.phase ?? 'Pending') === 'Pending'

/**
 * Waits until the pods have addresses. k3s imports its images after the node is Ready, so the first sandbox may fail. The kubelet
 * would try again only after 10 to 15 s, but does so at once for a changed pod.
 */
function awaitAddresses(client: Client, seconds: number): Promise<Pod[]> {
  let reads = 0
  const read = async (): Promise<Pod[]> => {
    const pods = await list(client, 'pods', {
      ...ownPods,
      fields: ['spec.nodeName', 'status.phase', 'status.podIP'],
    })
    const names = ++reads % 4 === 0 ? pods.filter(awaitsAddress).map(({ metadata }) => metadata.name) : []
    const changes = { metadata: { annotations: { [uncheckedLabel]: `${reads}` } } }
    await patch(client, 'pods', { names, namespace }, changes).catch(onFailure(() => {}))
    return pods
  }
  const isOver = (pods: readonly Pod[]): boolean => pods.length > 0 && !pods.some(awaitsAddress)
  return poll(client.host, { wait_timeout: seconds, wait_sleep: 0.5 }, read, isOver)
}

/** Labels the nodes as unchecked, creates a pod on each, and waits for their addresses. @throws ModuleFailure */
export async function startPods(
  client: Client,
  nodes: readonly CheckedNode[],
  seconds: number,
): Promise<StartedPods> {
  const end = Date.now() + seconds * 1000
  await labelNodes(
    client,
    nodes.map(({ name }) => name),
    'network',
  )
  const refusal = await createPods(
    client,
    nodes.map((node, at) => podOf(node, at, seconds)),
    seconds,
  )
  if (refusal !== null) return { pods: [], refusal }
  const pods = await awaitAddresses(client, (end - Date.now()) / 1000)
  // These two reasons are about the image, which is missing on purpose.
  const warnings = pods.some(awaitsAddress)
    ? await listWarnings(client, namespace, 'reason!=ErrImageNeverPull', 'reason!=Failed').catch(
        onFailure(() => []),
      )
    : []
  const events = new Map(warnings.map(({ source, message }) => [source?.host, message]))
  return {
    refusal,
    pods: pods.map(({ spec, status }) => ({
      node: spec?.nodeName ?? '',
      phase: status?.phase ?? '',
      address: status?.podIP ?? '',
      event: events.get(spec?.nodeName) ?? null,
    })),
  }
}

/** Deletes the pods, and removes the label from the nodes that have passed. @throws ModuleFailure */
export async function finishPods(client: Client, passed: readonly string[]): Promise<void> {
  await deletePods(client)
  await labelNodes(client, passed, null)
}
