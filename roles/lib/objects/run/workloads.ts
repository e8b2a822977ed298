import { ModuleFailure } from 'tsplay'
import { refusal } from 'tsplay/kit'
import { getKind, getObjects } from '../../kubernetes/client.js'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { isReady } from '../../kubernetes/readiness.js'
import type { Request } from '../input/request.js'
import { addonOf } from '../kinds.js'
import { someOf } from '../plan/names.js'
import { type Execution, isInterrupted, until } from './objects.js'

export async function canRunPods({ client, mayAddNetwork }: Execution): Promise<boolean> {
  const isUsable = (node: KubeObject): boolean =>
    isReady(node, { type: 'Ready', status: 'True' }) &&
    !JSON.stringify(node.spec).includes('node.cloudprovider.kubernetes.io/uninitialized')
  return mayAddNetwork || ((await getKind(client, ['nodes'])) ?? []).some(isUsable)
}

/** Without `wait`, a workload gets this share of the time limit, so that a quick start causes no warning. */
const graceShare = 0.1

/** Returns those of the workloads whose pods are pulling an image for the first time. */
async function pulling({ client }: Execution, workloads: readonly KubeObject[]): Promise<KubeObject[]> {
  const events =
    (await getKind(client, ['events', '--all-namespaces', '--field-selector=involvedObject.kind=Pod']).catch(
      () => [],
    )) ?? []
  const containers = (...reasons: string[]) =>
    events
      .filter(({ reason }) => reasons.includes(String(reason)))
      .map(
        ({ involvedObject }) => involvedObject as Record<'namespace' | 'name' | 'uid' | 'fieldPath', string>,
      )
  const ended = new Set(containers('Pulled', 'Failed').map(({ uid, fieldPath }) => uid + fieldPath))
  const open = containers('Pulling').filter(({ uid, fieldPath }) => !ended.has(uid + fieldPath))
  return workloads.filter(({ metadata }) =>
    open.some(
      ({ namespace, name }) => namespace === metadata.namespace && name.startsWith(`${metadata.name}-`),
    ),
  )
}

/**
 * Names the workloads that are not ready.
 * @param isRepeated whether an earlier wait has failed. A cluster without a usable node is then no excuse
 * @throws ModuleFailure for them, with `wait`
 */
export async function checkWorkloads(
  execution: Execution,
  workloads: readonly KubeObject[],
  isRepeated: boolean,
): Promise<void> {
  const { client, cluster, request, warnings } = execution
  if (workloads.length === 0) return
  const read = async (): Promise<KubeObject[]> =>
    (await getObjects(client, workloads)).flatMap((live) => (live && !isReady(live) ? live : []))
  execution.host.waitsFor?.(someOf(workloads.map(cluster.labelOf), 1))
  const canRun = isRepeated || (await canRunPods(execution))
  const limit = Math.ceil(request.wait_timeout * (request.wait ? 1 : graceShare))
  const unready = await until(execution, canRun ? limit : 0, read, ({ length }) => length === 0)
  if (unready.length === 0 || isInterrupted(execution)) return
  const excused = request.wait ? [] : await pulling(execution, unready)
  const names = someOf(unready.filter((live) => !excused.includes(live)).map(cluster.labelOf), 8)
  if (names === '') return
  if (!canRun) warnings.push(`not ready, because no node can run pods yet: ${names}`)
  else if (request.wait)
    throw new ModuleFailure(
      refusal(`not ready after ${limit} s: ${names}`, { text: 'Show the pods', command: 'status' }),
    )
  else warnings.push(`not ready after ${limit} s: ${names}. To wait longer, set cluster_addons_wait: true`)
}

/** Waits until k3s has applied files of extra_manifests. It reads them every 15 s, and then stores their checksums. */
export async function awaitFiles(execution: Execution, files: Request['contents']): Promise<void> {
  const { client, request, failures } = execution
  const read = async (): Promise<string[]> => {
    const addons = await getObjects(
      client,
      files.map(({ name }) => addonOf(name)),
    )
    return files.flatMap(({ name, checksum }, at) =>
      Object(addons[at]?.spec).checksum === checksum ? [] : name,
    )
  }
  for (const name of await until(execution, request.timeout, read, ({ length }) => length === 0))
    failures.push(
      `k3s has not applied the manifest ${name}: see kubectl describe -n kube-system addon ${addonOf(name).metadata.name}`,
    )
}
