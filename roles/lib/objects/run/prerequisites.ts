import { outputText } from 'tsplay/kit'
import { getKind, getObjects, kubectlFailure, runKubectl } from '../../kubernetes/client.js'
import type { KubeObject } from '../../kubernetes/manifest.js'
import { send } from '../../kubernetes/write.js'
import type { ChartArgs } from '../input/request.js'
import { isCrd, namespaceReference } from '../kinds.js'
import { renderChart } from '../preview/by-helm.js'
import { isWebhookDown, missingKinds } from '../state/dry-run.js'
import { type Execution, until } from './objects.js'

/*
 * What a chart needs of an operator that is still starting. A failed run of Helm has run hooks, and makes the next one an upgrade.
 */

const strategy = { verb: 'apply', serverSide: { force: true } } as const

/** Waits for the webhooks that a chart needs. Returns the error of one that still does not answer, or of a missing kind. */
export async function awaitOperators(execution: Execution, args: ChartArgs): Promise<string | undefined> {
  const { host, client, request } = execution
  if (!(await getKind(client, ['validatingwebhookconfigurations,mutatingwebhookconfigurations']))?.length)
    return undefined
  const { objects, error = '' } = await renderChart(host, args, request.timeout)
  // The webhook of a missing kind cannot be tried. If the CRD came now, Helm would fail at the webhook.
  if (missingKinds(error).length > 0 && objects.length > 0 && !objects.some(isCrd)) return error
  const sent = objects.filter(
    (object) =>
      !isCrd(object) && /install|upgrade/.test(object.metadata.annotations?.['helm.sh/hook'] ?? 'install'),
  )
  return awaitWebhooks(execution, args, sent)
}

/** Waits until the webhooks answer a dry run of the objects. Returns the error of one that still does not. */
async function awaitWebhooks(
  execution: Execution,
  args: ChartArgs,
  rendered: readonly KubeObject[],
): Promise<string | undefined> {
  const { host, client, request } = execution
  if (rendered.length === 0) return undefined
  // The API refuses an object of a missing namespace before it calls a webhook.
  const [namespace] = await getObjects(client, [namespaceReference(args.release_namespace)])
  const objects = rendered.map((object) =>
    namespace || object.metadata.namespace !== args.release_namespace
      ? object
      : { ...object, metadata: { ...object.metadata, namespace: 'default' } },
  )
  const read = async (): Promise<string | undefined> => {
    const completed = await send(
      client,
      objects.map((object) => ({ object, strategy })),
      ['--dry-run=server'],
    )
    const error = kubectlFailure('apply', completed, objects).message.split('\n').find(isWebhookDown)
    if (error) host.waitsFor?.(`a webhook that the chart ${args.name} needs`)
    return error?.replace(/^.*?(?=failed calling webhook)/, '')
  }
  return until(execution, request.wait_timeout, read, (error) => error === undefined)
}

/** Waits until the API has the custom kinds that an error misses. Returns whether it has them now. */
export async function awaitKinds(execution: Execution, error: string): Promise<boolean> {
  const { host, client, request } = execution
  const kinds = missingKinds(error)
  if (kinds.length === 0) return false
  host.waitsFor?.(`the CRD of ${kinds[0]!.kind}`)
  const exists = async ({ apiVersion, kind }: (typeof kinds)[number]): Promise<boolean> => {
    const { code, stdout } = await runKubectl(client, ['get', '--raw', `/apis/${apiVersion}`])
    return (
      code === 0 &&
      JSON.parse(outputText(stdout)).resources?.some((each: { kind: string }) => each.kind === kind)
    )
  }
  return until(
    execution,
    request.wait_timeout,
    async () => (await Promise.all(kinds.map(exists))).every(Boolean),
    Boolean,
  )
}
