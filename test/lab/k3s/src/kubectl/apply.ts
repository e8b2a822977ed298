import fs from 'node:fs'
import { mergePatch } from '../api/objects.js'
import { type KubeObject, pathOf, type Resource, resourceOf } from '../api/resources.js'
import { parseObjects } from '../controllers/manifests.js'
import { CommandError } from '../core/log.js'
import { type Connection, ServerError } from './connection.js'
import { type Args, flag } from './flags.js'
import type { Streams } from './streams.js'

/** Converts a stream of JSON objects to YAML documents. */
const asYaml = (text: string): string => text.replaceAll('}\n{', '}\n---\n{')

/** Reads the objects from all -f files, where `-` is stdin. */
export async function objectsOf(args: Args, streams: Streams): Promise<KubeObject[]> {
  const files = args.flags.get('filename') ?? []
  if (files.length === 0) throw new CommandError('error: must specify one of -f and -k')
  const objects: KubeObject[] = []
  for (const file of files) {
    if (file !== '-' && !fs.existsSync(file))
      throw new CommandError(`error: the path "${file}" does not exist`)
    const names =
      file !== '-' && fs.statSync(file).isDirectory()
        ? fs
            .readdirSync(file)
            .filter((name) => /\.(ya?ml|json)$/.test(name))
            .map((name) => `${file}/${name}`)
        : [file]
    for (const name of names.sort())
      objects.push(
        ...(await parseObjects(asYaml(name === '-' ? streams.readStdin() : fs.readFileSync(name, 'utf8')))),
      )
  }
  if (objects.length === 0) throw new CommandError('error: no objects passed to apply')
  for (const object of objects)
    if (object.apiVersion === undefined || object.kind === undefined || object.metadata?.name === undefined)
      throw new CommandError(
        'error: error validating data: [apiVersion not set, kind not set or metadata.name not set]',
      )
  return objects
}

/** Returns the resource, namespace and display label of an object. Its own namespace takes precedence over -n. */
export function locateObject(
  args: Args,
  object: KubeObject,
): { resource: Resource; namespace: string; label: string } {
  const resource = resourceOf(object.apiVersion, object.kind)
  const group = resource.apiVersion.includes('/') ? `.${resource.apiVersion.split('/')[0]}` : ''
  const namespace = object.metadata.namespace ?? flag(args, 'namespace') ?? 'default'
  return { resource, namespace, label: `${object.kind.toLowerCase()}${group}/${object.metadata.name}` }
}

/** Filters out objects whose namespace conflicts with -n. kubectl processes the others, then fails with these errors. */
export function filterByNamespace(
  args: Args,
  objects: readonly KubeObject[],
): { accepted: KubeObject[]; problems: string[] } {
  const wanted = flag(args, 'namespace')
  const hasOtherNamespace = (object: KubeObject): boolean =>
    wanted !== undefined &&
    resourceOf(object.apiVersion, object.kind).namespaced &&
    (object.metadata.namespace ?? wanted) !== wanted
  const problems = objects.filter(hasOtherNamespace).map(({ metadata: { namespace } }) => {
    const [theirs, ours] = [JSON.stringify(namespace), JSON.stringify(wanted)]
    return `error: the namespace from the provided object ${theirs} does not match the namespace ${ours}. You must pass '--namespace=${namespace}' to perform this operation.`
  })
  return { accepted: objects.filter((object) => !hasOtherNamespace(object)), problems }
}

const lastApplied = 'kubectl.kubernetes.io/last-applied-configuration'

/** Implements `kubectl apply -f`. */
export async function apply(connection: Connection, args: Args, streams: Streams): Promise<void> {
  const { accepted, problems } = filterByNamespace(args, await objectsOf(args, streams))
  const items: unknown[] = []
  for (const object of accepted) items.push(await applyOne(connection, args, object, streams))
  if (flag(args, 'output') === 'json')
    streams.stdout.write(`${JSON.stringify({ apiVersion: 'v1', kind: 'List', items })}\n`)
  if (problems.length > 0) throw new CommandError(problems.join('\n'))
}

async function applyOne(
  connection: Connection,
  args: Args,
  given: KubeObject,
  streams: Streams,
): Promise<unknown> {
  const { resource, namespace, label } = locateObject(args, given)
  const path = pathOf(resource, namespace, given.metadata.name)
  const old = await connection.call<KubeObject>('GET', path).catch((error: unknown) => {
    if (error instanceof ServerError && error.status === 404) return undefined
    throw error
  })
  const withNamespace = mergePatch(given, { metadata: { namespace: resource.namespaced ? namespace : null } })
  const object = mergePatch(withNamespace, {
    metadata: { annotations: { [lastApplied]: JSON.stringify(withNamespace) } },
  })
  const patch = withRemovals(object, JSON.parse(old?.metadata.annotations?.[lastApplied] ?? '{}'))
  const merged = mergePatch(old, patch)
  const same = JSON.stringify(sorted(merged)) === JSON.stringify(sorted(old))
  if (!same && !args.flags.has('dry-run'))
    await (old
      ? connection.call('PATCH', path, patch)
      : connection.call('POST', pathOf(resource, namespace), object))
  if (!args.flags.has('output'))
    streams.stdout.write(`${label} ${old === undefined ? 'created' : same ? 'unchanged' : 'configured'}\n`)
  return merged
}

const isMapping = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Sets fields that exist only in the last applied object to null, so that the merge patch deletes them. */
function withRemovals(wanted: unknown, last: unknown): unknown {
  if (!isMapping(wanted) || !isMapping(last)) return wanted ?? null
  return {
    ...wanted,
    ...Object.fromEntries(Object.keys(last).map((key) => [key, withRemovals(wanted[key], last[key])])),
  }
}

/** Implements `kubectl create -f`, also with `--raw`, and `kubectl create namespace NAME`. */
export async function create(connection: Connection, args: Args, streams: Streams): Promise<void> {
  const path = flag(args, 'raw')
  if (path !== undefined)
    return void streams.stdout.write(
      JSON.stringify(await connection.call('POST', path, JSON.parse(streams.readStdin()))),
    )
  const [kind, name] = args.words
  const isNamespace = kind === 'namespace' || kind === 'ns'
  const objects =
    isNamespace && name !== undefined
      ? [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }]
      : await objectsOf(args, streams)
  const { accepted, problems } = filterByNamespace(args, objects)
  for (const object of accepted) {
    const { resource, namespace, label } = locateObject(args, object)
    await connection.call('POST', pathOf(resource, namespace), object)
    streams.stdout.write(`${label} created\n`)
  }
  if (problems.length > 0) throw new CommandError(problems.join('\n'))
}

function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted)
  if (value === null || typeof value !== 'object') return value
  return Object.fromEntries(
    Object.entries(value)
      .sort()
      .map(([key, item]) => [key, sorted(item)]),
  )
}
