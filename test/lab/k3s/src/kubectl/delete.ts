import { pathOf, type Resource } from '../api/resources.js'
import { CommandError } from '../core/log.js'
import { filterByNamespace, locateObject, objectsOf } from './apply.js'
import { type Connection, ServerError } from './connection.js'
import { type Args, flag, isOn } from './flags.js'
import { fetchObjects, namespaceOf, parseResourceQueries } from './get.js'
import type { Streams } from './streams.js'

/** Implements `kubectl delete`. */
export async function remove(connection: Connection, args: Args, streams: Streams): Promise<void> {
  const path = flag(args, 'raw')
  if (path !== undefined) return void (await connection.call('DELETE', path))
  const problems: string[] = []
  if (args.flags.has('filename')) {
    const selection = filterByNamespace(args, await objectsOf(args, streams))
    problems.push(...selection.problems)
    for (const object of selection.accepted) {
      const { resource, namespace } = locateObject(args, object)
      await removeOne(connection, args, resource, namespace, object.metadata.name, problems)
    }
  } else {
    for (const wanted of parseResourceQueries(args.words)) {
      const all =
        isOn(args, 'all') ||
        flag(args, 'selector') !== undefined ||
        flag(args, 'field-selector') !== undefined
      if (wanted.names.length === 0 && !all)
        throw new CommandError('error: resource(s) were provided, but no name was specified')
      const chosen =
        wanted.names.length > 0
          ? wanted.names.map((name) => ({ name, namespace: namespaceOf(args) }))
          : (await fetchObjects(connection, args, wanted, problems)).map((object) => ({
              name: object.metadata.name,
              namespace: object.metadata.namespace ?? namespaceOf(args),
            }))
      for (const { name, namespace } of chosen)
        await removeOne(connection, args, wanted.resource, namespace, name, problems)
    }
  }
  if (problems.length > 0) throw new CommandError(problems.join('\n'))
}

async function removeOne(
  connection: Connection,
  args: Args,
  resource: Resource,
  namespace: string,
  name: string,
  problems: string[],
): Promise<void> {
  try {
    await connection.call('DELETE', pathOf(resource, namespace, name))
    const group = resource.apiVersion.includes('/') ? `.${resource.apiVersion.split('/')[0]}` : ''
    const namespaceSuffix = resource.namespaced ? ` from ${namespace} namespace` : ''
    process.stdout.write(`${resource.kind.toLowerCase()}${group} "${name}" deleted${namespaceSuffix}\n`)
  } catch (error) {
    if (!(error instanceof ServerError) || error.status !== 404) throw error
    if (!isOn(args, 'ignore-not-found')) problems.push(error.message)
  }
}
