import { type ApplyHost, ModuleFailure } from 'tsplay'
import { type Reason, refusal } from 'tsplay/kit'
import {
  type Client,
  getKind,
  getObjects,
  kubectlFailure,
  mustKubectl,
  runKubectl,
} from '../../kubernetes/client.js'
import { type KubeObject, referenceTo } from '../../kubernetes/manifest.js'
import { isReady, poll } from '../../kubernetes/readiness.js'
import { batchesOf, send } from '../../kubernetes/write.js'
import type { Request } from '../input/request.js'
import { uidOf } from '../kinds.js'
import { someOf } from '../plan/names.js'
import type { Cluster } from '../state/cluster.js'
import { causeOf, isUnknownKind, isWebhookDown, missingKinds, type Write } from '../state/dry-run.js'

/** The context of the steps that change the cluster. */
export interface Execution {
  readonly host: ApplyHost
  readonly client: Client
  readonly request: Request
  readonly cluster: Cluster
  /** Whether the run applies something that may be the pod network. */
  readonly mayAddNetwork: boolean
  readonly warnings: Reason[]
  /** The problems for which the run fails at its end. */
  readonly failures: Reason[]
}

/** The failure of a wait for objects or releases that are still there. */
export class HangingDeletion extends ModuleFailure {
  constructor(
    reason: Reason,
    readonly remaining: readonly KubeObject[],
  ) {
    super(reason)
  }
}

export const isInterrupted = ({ host }: Execution): boolean => host.isInterrupted?.() ?? false

/** Starts no further step after Ctrl-C. @throws ModuleFailure that names the objects that are left */
export function stopIfInterrupted(
  execution: Execution,
  verb: 'applied' | 'deleted',
  left: readonly KubeObject[],
): void {
  if (left.length > 0 && isInterrupted(execution))
    throw new ModuleFailure(
      refusal(`interrupted; not ${verb}: ${someOf(left.map(execution.cluster.labelOf), 8)}`),
    )
}

/** Polls each second, and returns the last value. An interrupt ends it. */
export const until = <T>(
  execution: Execution,
  seconds: number,
  read: () => Promise<T>,
  accept: (value: T) => boolean,
): Promise<T> =>
  poll(
    execution.host,
    { wait_timeout: seconds, wait_sleep: 1 },
    read,
    (value) => accept(value) || isInterrupted(execution),
  )

/** Names the kinds that no operator has registered, and the workloads that may be that operator. */
async function missingKindAdvice({ client, cluster }: Execution, error: string): Promise<string> {
  const workloads = (await getKind(client, ['deployments,daemonsets,statefulsets', '--all-namespaces'])) ?? []
  const unready = someOf(workloads.filter((live) => !isReady(live)).map(cluster.labelOf))
  const kinds = someOf(missingKinds(error).map(({ kind }) => kind))
  return `Check the kind ${kinds}, or apply again when its operator runs${unready && `. Not ready: ${unready}`}`
}

/** Applies objects. It waits for new namespaces, and longer for a webhook or a CRD. @throws ModuleFailure */
export async function applyWrites(execution: Execution, writes: readonly Write[]): Promise<void> {
  const { client, request } = execution
  for (const batch of batchesOf(writes)) {
    const end = Date.now() + request.timeout * 1000
    const mayPass = (error: string): boolean =>
      isWebhookDown(error) ||
      missingKinds(error).length > 0 ||
      (Date.now() < end &&
        (isUnknownKind(error) || /not found|refused|Unavailable|InternalError|Conflict/.test(error)))
    const completed = await until(
      execution,
      request.wait_timeout,
      async () => {
        const sent = await send(client, batch)
        const [missing] = missingKinds(String(sent.stderr))
        if (missing) execution.host.waitsFor?.(`the CRD of ${missing.kind}`)
        return sent
      },
      ({ code, stderr }) => code === 0 || !mayPass(String(stderr)),
    )
    if (completed.code === 0) continue
    const { message } = kubectlFailure(
      'apply',
      completed,
      batch.flatMap(({ object, live = object }) => [object, live]),
    )
    const advice =
      missingKinds(message).length > 0
        ? await missingKindAdvice(execution, message)
        : 'Correct the manifest, and apply again'
    throw new ModuleFailure(
      refusal(
        `kubectl apply failed: ${causeOf(message)}`,
        isWebhookDown(message) ? 'Apply again when the pods of the webhook run' : advice,
      ),
    )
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
  // The Job of a packaged chart is read without discovery.
  const { apiVersion, plural } = cluster.resourceOf(live) ?? {
    ...live,
    plural: `${live.kind.toLowerCase()}s`,
  }
  const { name, namespace } = live.metadata
  const scope = namespace === undefined ? '' : `/namespaces/${namespace}`
  return `/${apiVersion.includes('/') ? 'apis' : 'api'}/${apiVersion}${scope}/${plural}/${encodeURIComponent(name)}`
}

/** Starts the deletion of an object, unless its UID has changed. @throws ModuleFailure */
export async function startDeletion(
  { client, cluster }: Execution,
  live: KubeObject,
  propagationPolicy = 'Background',
): Promise<void> {
  const options = {
    kind: 'DeleteOptions',
    apiVersion: 'v1',
    propagationPolicy,
    preconditions: { uid: uidOf(live) },
  }
  const completed = await runKubectl(client, ['delete', '--raw', pathOf(live, cluster), '-f', '-'], [options])
  if (completed.code !== 0 && !/\(NotFound\)|UID in (the )?precondition/.test(String(completed.stderr)))
    throw kubectlFailure('delete', completed)
}

/** Deletes objects, and waits until they are gone. It returns early after an interrupt. @throws ModuleFailure */
export async function deleteObjects(execution: Execution, objects: readonly KubeObject[]): Promise<void> {
  for (const live of objects) if (!isInterrupted(execution)) await startDeletion(execution, live)
  await awaitDeletion(execution, objects)
}

export async function awaitDeletion(execution: Execution, objects: readonly KubeObject[]): Promise<void> {
  const { host, client, cluster, request } = execution
  if (objects.length === 0 || isInterrupted(execution)) return
  host.waitsFor?.(`the deletion of ${someOf(objects.map(cluster.labelOf), 1)}`)
  const read = async (): Promise<KubeObject[]> =>
    (await getObjects(client, objects)).flatMap((live, at) =>
      live && uidOf(live) === uidOf(objects[at]) ? live : [],
    )
  const remaining = await until(execution, request.wait_timeout, read, ({ length }) => length === 0)
  if (remaining.length === 0 || isInterrupted(execution)) return
  const finalizers = someOf(remaining.flatMap(({ metadata }) => (metadata.finalizers ?? []) as string[]))
  throw new HangingDeletion(
    refusal(
      `the deletion of ${someOf(remaining.map(cluster.labelOf), 8)} has not finished in ${request.wait_timeout} s, so nothing further is deleted`,
      `Check the finalizers${finalizers && ` (${finalizers})`} and the log of their operator, and apply again`,
    ),
    remaining,
  )
}
