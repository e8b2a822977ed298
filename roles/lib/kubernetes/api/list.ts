import { ModuleFailure } from 'tsplay'
import { isMapping, outputText, readJson } from 'tsplay/kit'
import { type Client, maxAnswerBytes, readPath } from '../client.js'
import { type Kinds, type Resource, resources } from './kinds.js'

export interface Query {
  /** Default: all namespaces. */
  readonly namespace?: string | undefined
  readonly name?: string | undefined
  readonly labelSelector?: string | undefined
  readonly fieldSelector?: string | undefined
  /** The fields to keep beside the name and the namespace, such as `spec.nodeName`. A path passes through lists. Default: all. */
  readonly fields?: readonly string[] | undefined
  /** Reads the cache of the API server, which may lag behind the datastore. */
  readonly isCached?: boolean
}

/** With this many objects in a request, neither kubectl nor the controller holds more than some megabytes of JSON. */
const pageSize = 1000

/** The selected keys of an object. `true` keeps the whole value. */
interface Selection {
  [key: string]: Selection | true
}

function selectionOf(fields: readonly string[]): Selection {
  const root: Selection = {}
  for (const keys of ['metadata.name', 'metadata.namespace', ...fields].map((field) => field.split('.'))) {
    const last = keys.pop()!
    let parent: Selection | true = root
    for (const key of keys) if (parent !== true) parent = parent[key] ??= {}
    if (parent !== true) parent[last] = true
  }
  return root
}

function select(value: unknown, selection: Selection | true): unknown {
  if (selection === true) return value
  if (Array.isArray(value)) return value.map((each) => select(each, selection))
  if (!isMapping(value)) return value
  const kept: Record<string, unknown> = {}
  for (const key in selection) if (value[key] !== undefined) kept[key] = select(value[key], selection[key]!)
  return kept
}

interface Page {
  readonly metadata?: { readonly continue?: string }
  readonly items?: readonly { readonly metadata: { managedFields?: unknown } }[] | null
}

/** Parses the answer of the API to a list. `next` is set if more objects follow. */
export function parsePage<R extends Resource>(resource: R, json: string, fields?: readonly string[]) {
  const page = readJson('kubectl', json, maxAnswerBytes) as Page | null
  if (page?.items === undefined) throw new ModuleFailure(`kubectl printed no list of ${resource}`)
  const [kind, apiVersion] = resources[resource]
  const selection = fields ? selectionOf(fields) : true
  const items = (page.items ?? []).map((item) => {
    delete item.metadata.managedFields
    return { ...(!fields && { apiVersion }), kind, ...(select(item, selection) as object) } as Kinds[R]
  })
  return { items, next: page.metadata?.continue || undefined }
}

function pathOf(resource: Resource, query: Query, next: string | undefined): string {
  const [, apiVersion] = resources[resource]
  const { namespace, name, labelSelector, fieldSelector, isCached } = query
  const parameters = Object.entries({
    labelSelector,
    fieldSelector: [name !== undefined && `metadata.name=${name}`, fieldSelector].filter(Boolean).join(),
    ...(isCached ? { resourceVersion: '0' } : { limit: `${pageSize}`, continue: next }),
  }).filter((entry): entry is [string, string] => Boolean(entry[1]))
  const scope = namespace === undefined ? '' : `/namespaces/${namespace}`
  return `/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}${scope}/${resource}?${new URLSearchParams(parameters)}`
}

/**
 * Lists the objects of a resource, page by page. kubectl only passes the pages on: to select fields itself, it would keep
 * all objects in the memory of the server.
 * @throws ModuleFailure if a page cannot be read
 */
export async function list<R extends Resource>(
  client: Client,
  resource: R,
  query: Query = {},
): Promise<Kinds[R][]> {
  const pages: Kinds[R][][] = []
  let next: string | undefined
  do {
    const json = outputText(await readPath(client, pathOf(resource, query, next)))
    const page = parsePage(resource, json, query.fields)
    pages.push(page.items)
    next = page.next
  } while (next !== undefined)
  return pages.flat()
}

/** Reads one object. Returns undefined if it does not exist. @throws ModuleFailure if it cannot be read */
export const find = async <R extends Resource>(
  client: Client,
  resource: R,
  name: string,
  query: Query = {},
): Promise<Kinds[R] | undefined> => (await list(client, resource, { ...query, name }))[0]

/** Returns the last line that kubectl has printed about a failure. */
export const causeOf = ({ fields: { stderr }, message }: ModuleFailure): string =>
  (typeof stderr === 'string' && stderr.split('\n').at(-1)) || message

/** Returns a handler for `catch` that says what a failed request means. A lost connection still fails the task. */
export const onFailure =
  <T>(meaning: (cause: string) => T) =>
  (error: unknown): T => {
    if (error instanceof ModuleFailure) return meaning(causeOf(error))
    throw error
  }
