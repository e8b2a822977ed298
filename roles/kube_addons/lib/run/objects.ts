import { type ApplyHost, ModuleFailure } from 'tsplay'
import {
  type Client,
  getObjects,
  kubectlFailure,
  mustKubectl,
  runKubectl,
} from 'tsplay/roles/kube_modules/lib/client.js'
import { type KubeObject, referenceTo } from 'tsplay/roles/kube_modules/lib/manifest.js'
import { poll } from 'tsplay/roles/kube_modules/lib/readiness.js'
import { batchesOf, send } from 'tsplay/roles/kube_modules/lib/write.js'
import type { Request } from '../input/request.js'
import { uidOf } from '../kinds.js'
import type { Cluster } from '../state/cluster.js'
import { causeOf, isUnknownKind, isWebhookDown, type Write } from '../state/dry-run.js'

/** The context of the steps that change the cluster. */
export interface Execution {
  readonly host: ApplyHost
  readonly client: Client
  readonly request: Request
  readonly cluster: Cluster
  /** Whether the run applies something that may be the pod network. */
  readonly mayAddNetwork: boolean
  readonly warnings: string[]
}

/** Polls each second, and returns the last value. */
export const until = <T>(
  { host }: Execution,
  seconds: number,
  read: () => Promise<T>,
  accept: (value: T) => boolean,
): Promise<T> => poll(host, { wait_timeout: seconds, wait_sleep: 1 }, read, accept)

/** Applies objects. It waits for new kinds and namespaces, and longer for a webhook. @throws ModuleFailure */
export async function applyWrites(execution: Execution, writes: readonly Write[]): Promise<void> {
  const { client, request } = execution
  for (const batch of batchesOf(writes)) {
    const end = Date.now() + request.timeout * 1000
    const mayPass = (error: string): boolean =>
      isWebhookDown(error) ||
      (Date.now() < end &&
        (isUnknownKind(error) || /not found|refused|Unavailable|InternalError|Conflict/.test(error)))
    const completed = await until(
      execution,
      request.wait_timeout,
      () => send(client, batch),
      ({ code, stderr }) => code === 0 || !mayPass(String(stderr)),
    )
    if (completed.code === 0) continue
    const { message } = kubectlFailure(
      'apply',
      completed,
      batch.flatMap(({ object, live = object }) => [object, live]),
    )
    throw new ModuleFailure(`kubectl apply failed: ${causeOf(message)}`)
  }
}

/** Sets labels or annotations on objects. A value of undefined removes one. */
export async function mark(
  client: Client,
  verb: 'label' | 'annotate',
  objects: readonly KubeObject[],
  marks: Readonly<Record<string, string | undefined>>,
): Promise<void> {
  const words = Object.entries(marks).map(([key, value]) =>
    value === undefined ? `${key}-` : `${key}=${value}`,
  )
  if (objects.length > 0)
    await mustKubectl(client, [verb, '-f', '-', '--overwrite', ...words], objects.map(referenceTo))
}

function pathOf(live: KubeObject, cluster: Cluster): string {
  const { apiVersion, plural } = cluster.resourceOf(live)!
  const { name, namespace } = live.metadata
  const scope = namespace === undefined ? '' : `/namespaces/${namespace}`
  return `/${apiVersion.includes('/') ? 'apis' : 'api'}/${apiVersion}${scope}/${plural}/${encodeURIComponent(name)}`
}

/** Deletes objects unless their UIDs have changed, and waits until they are gone. @throws ModuleFailure */
export async function deleteObjects(execution: Execution, objects: readonly KubeObject[]): Promise<void> {
  const { client, cluster, request } = execution
  for (const live of objects) {
    const options = {
      kind: 'DeleteOptions',
      apiVersion: 'v1',
      propagationPolicy: 'Background',
      preconditions: { uid: uidOf(live) },
    }
    const completed = await runKubectl(
      client,
      ['delete', '--raw', pathOf(live, cluster), '-f', '-'],
      [options],
    )
    if (completed.code !== 0 && !/\(NotFound\)|UID in (the )?precondition/.test(String(completed.stderr)))
      throw kubectlFailure('delete', completed)
  }
  const read = async (): Promise<KubeObject[]> =>
    (await getObjects(client, objects)).flatMap((live, at) =>
      live && uidOf(live) === uidOf(objects[at]) ? live : [],
    )
  const remaining = await until(execution, request.wait_timeout, read, ({ length }) => length === 0)
  if (remaining.length > 0)
    throw new ModuleFailure(
      `the deletion of ${remaining.map(cluster.labelOf).join(', ')} has not finished in ${request.wait_timeout} s: check the finalizers`,
    )
}
