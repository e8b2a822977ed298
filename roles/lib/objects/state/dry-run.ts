import { type Client, kubectlFailure, printedObjects } from '../../kubernetes/client.js'
import { isUnchanged } from '../../kubernetes/compare.js'
import { isInvalid, isSameObject, type KubeObject } from '../../kubernetes/manifest.js'
import { type ObjectPlan, planObject } from '../../kubernetes/object-plan.js'
import { batchesOf, type Strategy, send } from '../../kubernetes/write.js'
import { namespaceReference } from '../kinds.js'
import type { Cluster } from './cluster.js'
import { readMore } from './survey.js'

/** A write of an object, with the API's answer to its dry run. */
export interface Write extends ObjectPlan {
  readonly rejection?: string | undefined
}

const strategy: Strategy = { verb: 'apply' }

export const writeOf = (object: KubeObject, live: KubeObject | undefined): Write =>
  planObject(object, live && { ...live, apiVersion: object.apiVersion }, strategy)

export const isWebhookDown = (error: string): boolean =>
  /failed calling webhook|conversion webhook/.test(error)

export const isUnknownKind = (error: string): boolean =>
  /no matches for kind|could not find the requested resource/.test(error)

/** Returns the kinds in an error that a CRD could add. */
export const missingKinds = (error: string): Pick<KubeObject, 'apiVersion' | 'kind'>[] =>
  [...new Set(error.match(/no matches for kind "\w+" in version "[^"]*\.[^"]*"/g))]
    .map((text) => text.split('"'))
    .map(([, kind = '', , apiVersion = '']) => ({ apiVersion, kind }))

/** kubectl prints no object if it fails for one, so a failed batch is split. */
async function predict(client: Client, batch: readonly Write[]): Promise<Write[]> {
  const completed = await send(client, batch, ['--dry-run=server', '-o', 'json'])
  if (completed.code === 0 && !completed.truncated) {
    const printed = printedObjects(completed)
    return batch.map((write) => {
      const { object, live } = write
      const predicted = printed.find((one) => isSameObject(object, one))
      if (!live || !predicted) return write
      return { ...write, predicted, changed: !isUnchanged(object, live, predicted) }
    })
  }
  const half = batch.length >> 1
  if (half > 0)
    return [...(await predict(client, batch.slice(0, half))), ...(await predict(client, batch.slice(half)))]
  const { object, live = object } = batch[0]!
  return [{ ...batch[0]!, rejection: causeOf(kubectlFailure('apply', completed, [object, live]).message) }]
}

/** Shortens an error of `kubectl apply`, which quotes the whole patch. */
export const causeOf = (message: string): string =>
  message
    .replace(/^kubectl apply failed: /, '')
    .replace(/^Warning: .*\n/gm, '')
    .replace(/error when applying patch:\n.*?\nfor: "STDIN": /gs, '')
    .replace(/error when \w+ "STDIN": /g, '')

const forced: Strategy = { verb: 'apply', serverSide: { force: true } }

/** Predicts writes on the server's side. They leave no annotation, and keep the fields that the objects do not set. */
export const dryRunOnServer = async (
  client: Client,
  pairs: readonly Pick<Write, 'object' | 'live'>[],
): Promise<Write[]> =>
  pairs.length === 0
    ? []
    : predict(
        client,
        pairs.map(({ object, live }) => planObject(object, live, forced)),
      )

/** Returns the writes that change the cluster. An object of a missing namespace is validated in `default`. */
export async function dryRun(
  client: Client,
  cluster: Cluster,
  pairs: readonly Pick<Write, 'object' | 'live'>[],
): Promise<Write[]> {
  const writes = pairs.map(({ object, live }) => writeOf(object, live)).filter(({ changed }) => changed)
  const namespacesOf = ({ object, live }: Write): KubeObject[] =>
    !live && cluster.resourceOf(object)?.isNamespaced ? [namespaceReference(object.metadata.namespace!)] : []
  await readMore(client, cluster, writes.flatMap(namespacesOf))
  const hasNamespace = (write: Write): boolean => namespacesOf(write).every(cluster.get)
  const known = writes.filter(({ object }) => cluster.resourceOf(object))
  const sent = known.map((write): Write => {
    if (hasNamespace(write)) return write
    const metadata = { ...write.object.metadata, namespace: 'default' }
    return { ...write, object: { ...write.object, metadata } }
  })
  const answers: Write[] = []
  for (const batch of batchesOf(sent)) answers.push(...(await predict(client, batch)))
  return writes
    .map((write) => {
      const { apiVersion, kind, metadata } = write.object
      const answer = answers[known.indexOf(write)]
      if (!answer) return { ...write, rejection: `no matches for kind "${kind}" in version "${apiVersion}"` }
      if (hasNamespace(write)) return answer
      const { rejection = '' } = answer
      // Other errors may be due to a namesake or a policy in `default`.
      const isOwn = isInvalid(rejection) && !/immutable|orbidden|may not change|denied/.test(rejection)
      return { ...write, rejection: isOwn ? rejection : `namespaces "${metadata.namespace}" not found` }
    })
    .filter(({ changed }) => changed)
}
