import type { Config } from '../config/config.js'
import { flagTable, snapshotFlags } from '../config/flags.js'
import { Fatal, log } from '../core/log.js'
import { renderTable } from '../kubectl/table.js'
import { bucketOf } from '../operations/bucket.js'
import type { SnapshotItem, SnapshotRequest, SnapshotResult } from '../operations/snapshots.js'
import { logInfo, requestServer, runSubcommand, type Subcommand, serverToken } from './local.js'

function send<T>(config: Config, request: SnapshotRequest): Promise<T> {
  const [dir, s3] = [config.str('dir'), bucketOf(config, 's3')]
  const body: SnapshotRequest = {
    ...request,
    ...(dir === undefined ? {} : { dir }),
    ...(s3 === undefined ? {} : { s3 }),
    ...(config.has('snapshot-compress') ? { compress: config.bool('snapshot-compress') } : {}),
    ...(config.has('snapshot-retention') ? { retention: config.int('snapshot-retention', 5) } : {}),
  }
  const token = serverToken(config, config.str('etcd-token'))
  return requestServer({
    method: 'POST',
    path: '/db/snapshot',
    body,
    server: config.str('etcd-server'),
    token,
  })
}

async function save(config: Config): Promise<void> {
  if (config.rest.length > 0) throw new Fatal('this command does not take any arguments')
  const name = [config.str('name') ?? 'on-demand']
  const { created = [] } = await send<SnapshotResult>(config, { operation: 'save', name })
  for (const file of created) logInfo(`Snapshot ${file} saved.`)
}

async function list(config: Config): Promise<void> {
  const output = config.str('output') ?? ''
  if (!['', 'json', 'yaml', 'table'].includes(output)) throw new Fatal(`invalid output format: ${output}`)
  const found = await send<{ items: SnapshotItem[] }>(config, { operation: 'list' })
  found.items.sort((a, b) => (a.status.creationTime < b.status.creationTime ? -1 : 1))
  if (output === 'json') return void process.stdout.write(`${JSON.stringify(found, null, 4)}\n`)
  if (output === 'yaml') return void process.stdout.write((await import('yaml')).stringify(found))
  const rows = found.items.map(({ spec, status }) => [
    spec.snapshotName,
    spec.location,
    status.size,
    status.creationTime,
  ])
  process.stdout.write(renderTable([['Name', 'Location', 'Size', 'Created'], ...rows], 1))
}

async function remove(config: Config): Promise<void> {
  if (config.rest.length === 0) throw new Fatal('no snapshots given for removal')
  const { deleted = [] } = await send<SnapshotResult>(config, { operation: 'delete', name: config.rest })
  for (const file of deleted) logInfo(`Snapshot ${file} deleted.`)
  for (const file of config.rest) if (!deleted.includes(file)) log('warning', `Snapshot ${file} not found.`)
}

async function prune(config: Config): Promise<void> {
  const name = [config.str('name') ?? 'on-demand']
  const { deleted = [] } = await send<SnapshotResult>(config, { operation: 'prune', name })
  for (const file of deleted) logInfo(`Snapshot ${file} deleted.`)
}

const command = (verb: string, usage: string, run: Subcommand['run']): Subcommand => ({
  name: `etcd-snapshot ${verb}`,
  usage,
  flags: [...snapshotFlags, ...(run === list ? flagTable('output,o:string') : [])],
  configFileMode: 'known',
  run,
})

const commands = [
  command('save', 'Trigger an immediate etcd snapshot', save),
  command('delete', 'Delete given snapshot(s)', remove),
  ...['ls', 'list', 'l'].map((verb) => command(verb, 'List snapshots', list)),
  command(
    'prune',
    'Remove snapshots that match the name prefix that exceed the configured retention count',
    prune,
  ),
]

/** Implements `k3s etcd-snapshot save|list|delete|prune`. */
export const snapshot = (argv: readonly string[]): Promise<void> =>
  runSubcommand('Manage etcd snapshots', commands, argv)
