import { type Change, defineModule, ModuleFailure, z } from 'tsplay'
import { bool, int, type ResultFields, seconds, word } from 'tsplay/kit'
import {
  type Client,
  getObjects,
  kubectlFailure,
  objectWords,
  runKubectl,
} from 'tsplay/roles/lib/kubernetes/client.js'
import { clientOf, kindAliases, kubectlArgs } from 'tsplay/roles/lib/kubernetes/connection.js'
import { inNamespace, type KubeObject, labelOf } from 'tsplay/roles/lib/kubernetes/manifest.js'
import { isReady, poll, waitArgs } from 'tsplay/roles/lib/kubernetes/readiness.js'
import { hasLabels } from 'tsplay/roles/lib/kubernetes/selectors.js'
import {
  definitionsOf,
  selectObjects,
  selectsByKind,
  sourceAliases,
  sourceArgs,
  withLocalSource,
} from 'tsplay/roles/lib/kubernetes/sources.js'

const args = z
  .strictObject({
    ...sourceArgs,
    replicas: int
      .refine((v) => v >= 0, 'must not be negative')
      .describe('Number of pods; for a Job, its parallelism.'),
    current_replicas: int.optional().describe('Scale only objects that have this number now.'),
    resource_version: word.optional().describe('Scale only an object of this resource version.'),
    continue_on_error: bool
      .default(false)
      .describe('With several objects: list those that cannot be scaled in `errors`, and do not fail.'),
    wait: bool.default(true).describe('After scaling a Deployment or StatefulSet, wait until it is ready.'),
    wait_timeout: seconds.default(20).describe('Time limit of `wait`, in seconds.'),
    wait_sleep: waitArgs.wait_sleep,
    ...kubectlArgs,
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    if (value.definition !== undefined && value.src !== undefined)
      issue('cannot be used together with definition', 'src')
    if ((value.definition ?? value.src ?? value.kind) === undefined)
      issue('is required, or definition or src', 'kind')
  })

type Args = z.output<typeof args>

/** The outcome for one object, also used as its entry in `results`. */
interface Scaling {
  readonly changed: boolean
  readonly result: KubeObject
  readonly duration?: number
  /** Describes the failed precondition, if any. */
  readonly warning?: string
  readonly error?: string
}

interface State {
  readonly scalings: readonly Scaling[]
  /** Resources that the task refers to but that do not exist. */
  readonly missing: readonly string[]
}

const countField = ({ kind }: KubeObject): string => (kind === 'Job' ? 'parallelism' : 'replicas')

function planScaling(args: Args, live: KubeObject): Scaling {
  const spec = (live.spec ?? {}) as Readonly<Record<string, unknown>>
  const count = spec[countField(live)]
  const unchanged = { changed: false, result: live, ...(args.wait && { duration: 0 }) }
  if (count === undefined) return { ...unchanged, error: `${labelOf(live)} has no replicas` }
  const version = live.metadata.resourceVersion
  if ((args.resource_version ?? version) !== version)
    return {
      ...unchanged,
      warning: `${labelOf(live)} has the resource version ${version}, not ${args.resource_version}`,
    }
  if ((args.current_replicas ?? count) !== count)
    return { ...unchanged, warning: `${labelOf(live)} has ${count} replicas, not ${args.current_replicas}` }
  if (count === args.replicas) return unchanged
  return {
    ...unchanged,
    changed: true,
    result: { ...live, spec: { ...spec, [countField(live)]: args.replicas } },
  }
}

function fieldsOf(scalings: readonly Scaling[]): ResultFields {
  if (scalings.length <= 1) {
    const { changed: _changed, ...fields } = scalings[0] ?? { changed: false, result: {} }
    return fields
  }
  const errors = scalings.flatMap(({ error }) => (error === undefined ? [] : [{ error, failed: true }]))
  return {
    results: scalings.filter(({ error }) => error === undefined),
    ...(errors.length > 0 && { errors }),
  }
}

export const k8sScale = defineModule({
  name: 'k8s_scale',
  doc: {
    summary: 'Set the number of pods of Deployments, StatefulSets, ReplicaSets or Jobs',
    description:
      'Runs the `kubectl` of the host, or the one in k3s. Without a name, it scales all objects of the kind that match ' +
      '`namespace` and `label_selectors`. Returns the object as `result`, or several as `results`.',
    examples: [
      '- name: Run three pods\n  k8s_scale: { api_version: apps/v1, kind: Deployment, name: web, namespace: shop, replicas: 3 }',
    ],
  },
  args,
  aliases: { ...kindAliases, ...sourceAliases },
  canOverlap: true,
  prepare: withLocalSource,
  async probe(host, args: Args): Promise<State> {
    const client = clientOf(host, args)
    const plan = (objects: readonly KubeObject[]) => objects.map((live) => planScaling(args, live))
    if (selectsByKind(args)) {
      const selected = await selectObjects(client, args)
      return { scalings: plan(selected ?? []), missing: selected ? [] : [`kind:${args.kind}`] }
    }
    const definitions = (await definitionsOf(host, args))?.map((one) =>
      inNamespace(one, args.namespace ?? 'default'),
    )
    if (!definitions) return { scalings: [], missing: [`file:${args.src}`] }
    const found = await getObjects(client, definitions)
    return {
      scalings: plan(
        found.filter((live) => live !== undefined).filter((live) => hasLabels(live, args.label_selectors)),
      ),
      missing: definitions.filter((_one, at) => !found[at]).map((one) => `object:${labelOf(one)}`),
    }
  },
  diff(args, { scalings, missing }): Change<readonly Scaling[]> | undefined {
    if (missing.length > 0) return { summary: [`scale to ${args.replicas}`], requires: missing, data: [] }
    const error = scalings.find((one) => one.error !== undefined)?.error
    if (error !== undefined && !(args.continue_on_error && scalings.length > 1))
      throw new ModuleFailure(error)
    const summary = scalings
      .filter(({ changed }) => changed)
      .map(({ result }) => `scale ${labelOf(result)} to ${args.replicas}`)
    return summary.length === 0 ? undefined : { summary, data: scalings }
  },
  async apply(host, args, { data }) {
    const client = clientOf(host, args)
    for (const { changed, result } of data) if (changed) await scale(client, args, result)
    const done: Scaling[] = []
    for (const scaling of data)
      done.push(scaling.changed ? await readAfterScaling(client, args, scaling.result) : scaling)
    return fieldsOf(done)
  },
  result: (_args, { scalings }) => fieldsOf(scalings),
})

async function scale(client: Client, args: Args, object: KubeObject): Promise<void> {
  const { replicas, current_replicas: current, resource_version: resourceVersion } = args
  const patch = { metadata: { resourceVersion }, spec: { parallelism: replicas } }
  const words =
    object.kind === 'Job'
      ? ['patch', ...objectWords(object), '--type=merge', `--patch=${JSON.stringify(patch)}`]
      : [
          ...['scale', ...objectWords(object), `--replicas=${replicas}`],
          ...(current === undefined ? [] : [`--current-replicas=${current}`]),
          ...(resourceVersion === undefined ? [] : [`--resource-version=${resourceVersion}`]),
        ]
  const completed = await runKubectl(client, words)
  if (completed.code !== 0) throw kubectlFailure(words[0]!, completed)
}

/** Reads an object again after scaling it. If `wait` is set, polls until it is ready. */
async function readAfterScaling(client: Client, args: Args, object: KubeObject): Promise<Scaling> {
  const start = Date.now()
  const read = async () => (await getObjects(client, [object]))[0] ?? object
  if (!args.wait) return { changed: true, result: await read() }
  const result = await poll(client.host, args, read, (live) => isReady(live))
  const scaling = { changed: true, result, duration: Math.round((Date.now() - start) / 1000) }
  if (isReady(result)) return scaling
  const status = JSON.stringify(result.status ?? {})
  throw new ModuleFailure(
    `waited ${args.wait_timeout} s for ${labelOf(object)} to be ready; its status: ${status}`,
    scaling,
  )
}
