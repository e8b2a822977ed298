import {
  findResource,
  type KubeObject,
  knownResources,
  pathOf,
  type Resource,
  resourceOf,
} from '../api/resources.js'
import { CommandError, sleep } from '../core/log.js'
import { locateObject, objectsOf } from './apply.js'
import { type Connection, ServerError, statusError } from './connection.js'
import { type Args, durationMs, flag, isOn } from './flags.js'
import { renderJsonPath, select } from './jsonpath.js'
import type { Streams } from './streams.js'
import { objectRows, renderTable } from './table.js'

/** A resource and the requested object names. An empty list selects all objects. */
export interface ResourceQuery {
  resource: Resource
  names: string[]
}

/** Resolves a resource name. @throws CommandError with kubectl's message if it is unknown */
export function requireResource(word: string): Resource {
  const found = findResource(word)
  if (found !== undefined) return found
  // Custom resources, such as `Cron.v1.lab.example` or `crons.lab.example`.
  const [, kind = '', version = '', kindGroup = ''] = /^([A-Z]\w*)\.(v\d\w*)\.(.+)$/.exec(word) ?? []
  if (kind !== '') return resourceOf(`${kindGroup}/${version}`, kind)
  const [, plural = '', group = ''] = /^([a-z]+)\.([a-z0-9-]+(?:\.[a-z0-9-]+)+)$/.exec(word) ?? []
  if (plural !== '') return { kind: '', plural, apiVersion: `${group}/v1`, namespaced: true, short: [] }
  if (/^[A-Z]/.test(word)) return resourceOf('v1', word)
  throw new CommandError(`error: the server doesn't have a resource type "${word}"`)
}

/** Parses `TYPE[,TYPE] [NAME…]` or `TYPE/NAME …`. */
export function parseResourceQueries(words: readonly string[]): ResourceQuery[] {
  if (words.length === 0) throw new CommandError('error: Required resource not specified.')
  if (words.some((word) => word.includes('/')))
    return words.map((word) => {
      const [kind = '', name = ''] = word.split('/')
      return { resource: requireResource(kind), names: [name] }
    })
  const [kinds = '', ...names] = words
  return kinds.split(',').map((kind) => ({ resource: requireResource(kind), names }))
}

export function namespaceOf(args: Args): string {
  return flag(args, 'namespace') ?? 'default'
}

/** Fetches the requested objects, and appends an error to `missing` for each name that does not exist. */
export async function fetchObjects(
  connection: Connection,
  args: Args,
  wanted: ResourceQuery,
  missing: string[],
): Promise<KubeObject[]> {
  const { resource, names } = wanted
  const namespace = isOn(args, 'all-namespaces') ? undefined : namespaceOf(args)
  if (names.length > 0) {
    const found: KubeObject[] = []
    for (const name of names) {
      try {
        found.push(await connection.call<KubeObject>('GET', pathOf(resource, namespace ?? 'default', name)))
      } catch (error) {
        if (!(error instanceof ServerError) || error.status !== 404) throw error
        missing.push(error.message)
      }
    }
    return found
  }
  const query = new URLSearchParams()
  const [labels, fields] = [flag(args, 'selector'), flag(args, 'field-selector')]
  if (labels !== undefined) query.set('labelSelector', labels)
  if (fields !== undefined) query.set('fieldSelector', fields)
  const suffix = query.size === 0 ? '' : `?${query}`
  return (await connection.call<{ items: KubeObject[] }>('GET', pathOf(resource, namespace) + suffix)).items
}

/** Implements `kubectl get`. */
export async function get(connection: Connection, args: Args, streams: Streams): Promise<void> {
  const path = flag(args, 'raw')
  if (path !== undefined) return getRaw(connection, path, streams)
  if (args.flags.has('filename')) return getFiles(connection, args, streams)
  const wanted = parseResourceQueries(args.words)
  if (isOn(args, 'watch')) return watch(connection, args, wanted[0]!, streams)
  const missing: string[] = []
  const groups: { resource: Resource; objects: KubeObject[] }[] = []
  for (const item of wanted)
    groups.push({ resource: item.resource, objects: await fetchObjects(connection, args, item, missing) })
  const single = wanted.length === 1 && wanted[0]?.names.length === 1
  if (missing.length === 0 || groups.some((group) => group.objects.length > 0))
    await print(streams, args, groups, single)
  if (missing.length > 0 && !isOn(args, 'ignore-not-found')) throw new CommandError(missing.join('\n'))
}

/** Implements `kubectl api-resources --no-headers`. */
export async function apiResources(connection: Connection, _args: Args, streams: Streams): Promise<void> {
  const { items } = await connection.call<{ items: KubeObject[] }>('GET', pathOf(requireResource('crds')))
  const custom = items.map(({ spec }) => resourceOf(`${spec.group}/v1`, spec.names?.kind ?? ''))
  for (const { plural, apiVersion, namespaced, kind } of [...knownResources, ...custom])
    streams.stdout.write(`${plural} ${apiVersion} ${namespaced} ${kind}\n`)
}

async function getFiles(connection: Connection, args: Args, streams: Streams): Promise<void> {
  const missing: string[] = []
  const groups: { resource: Resource; objects: KubeObject[] }[] = []
  for (const object of await objectsOf(args, streams)) {
    const { resource, namespace } = locateObject(args, object)
    const scope = { words: [], flags: new Map([['namespace', [namespace]]]) }
    groups.push({
      resource,
      objects: await fetchObjects(connection, scope, { resource, names: [object.metadata.name] }, missing),
    })
  }
  if (missing.length < groups.length) await print(streams, args, groups, false)
  if (missing.length > 0 && !isOn(args, 'ignore-not-found')) throw new CommandError(missing.join('\n'))
}

/** Implements --watch by polling, because the stand-in's API does not support watches. */
async function watch(
  connection: Connection,
  args: Args,
  wanted: ResourceQuery,
  streams: Streams,
): Promise<void> {
  const end = Date.now() + (durationMs(flag(args, 'request-timeout') ?? '0') || Infinity)
  const printed = new Map<string, string>()
  while (Date.now() < end) {
    for (const object of await fetchObjects(connection, args, wanted, [])) {
      const text = JSON.stringify(object)
      if (printed.get(object.metadata.name) !== text)
        await print(streams, args, [{ ...wanted, objects: [object] }], true)
      printed.set(object.metadata.name, text)
    }
    await sleep(200)
  }
}

async function getRaw(connection: Connection, path: string, streams: Streams): Promise<void> {
  const reply = await connection.raw('GET', path)
  if (reply.status < 200 || reply.status > 299) throw statusError(reply)
  streams.stdout.write(reply.text)
}

async function print(
  streams: Streams,
  args: Args,
  groups: { resource: Resource; objects: KubeObject[] }[],
  single: boolean,
): Promise<void> {
  const output = flag(args, 'output') ?? ''
  const objects = groups.flatMap((group) => group.objects)
  if (output === '' || output === 'wide') return printTables(streams, args, groups, output === 'wide')
  if (single && objects.length === 0) return
  const data = single
    ? objects[0]
    : { apiVersion: 'v1', kind: 'List', metadata: { resourceVersion: '' }, items: objects }
  const [format = '', template = ''] = output.split(/=(.*)/s)
  if (format === 'json') streams.stdout.write(`${JSON.stringify(data, null, 4)}\n`)
  else if (format === 'yaml') streams.stdout.write((await import('yaml')).stringify(data))
  else if (format === 'name') printNames(streams, groups)
  else if (format === 'jsonpath') streams.stdout.write(renderJsonPath(template, data))
  else if (format === 'custom-columns') printColumns(streams, args, template, objects)
  else throw new CommandError(`error: unable to match a printer suitable for the output format "${output}"`)
}

function printNames(streams: Streams, groups: { resource: Resource; objects: KubeObject[] }[]): void {
  for (const { resource, objects } of groups) {
    const group = resource.apiVersion.includes('/') ? `.${resource.apiVersion.split('/')[0]}` : ''
    for (const object of objects)
      streams.stdout.write(`${resource.kind.toLowerCase()}${group}/${object.metadata.name}\n`)
  }
}

function printColumns(streams: Streams, args: Args, template: string, objects: KubeObject[]): void {
  const columns = template.split(',').map((column) => column.split(/:(.*)/s) as [string, string])
  const cell = (object: KubeObject, path: string): string => {
    const values = select(path.replace(/^\{|\}$/g, ''), object, object)
    return values.length === 0
      ? '<none>'
      : values.map((value) => (typeof value === 'object' ? JSON.stringify(value) : String(value))).join(',')
  }
  const rows = objects.map((object) => columns.map(([, path]) => cell(object, path)))
  streams.stdout.write(
    renderTable(isOn(args, 'no-headers') ? rows : [columns.map(([header]) => header), ...rows]),
  )
}

function printTables(
  streams: Streams,
  args: Args,
  groups: { resource: Resource; objects: KubeObject[] }[],
  wide: boolean,
): void {
  let shown = 0
  for (const { resource, objects } of groups) {
    if (objects.length === 0) continue
    const namespaces = isOn(args, 'all-namespaces') && resource.namespaced
    const rows = objectRows(resource, objects, { wide, namespaces, labels: isOn(args, 'show-labels') })
    streams.stdout.write(renderTable(isOn(args, 'no-headers') ? rows.slice(1) : rows))
    shown += objects.length
  }
  if (shown > 0) return
  const all = isOn(args, 'all-namespaces') || groups.every((group) => !group.resource.namespaced)
  streams.stderr.write(`No resources found${all ? '' : ` in ${namespaceOf(args)} namespace.`}\n`)
}
