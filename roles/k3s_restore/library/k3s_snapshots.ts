import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, commandText, int, optionText, type Problem, refusal, text, wrongSetting } from 'tsplay/kit'
import { alignColumns } from 'tsplay/roles/kube_cluster/lib/table.js'
import { snapshotsInListing } from '../lib/s3.js'
import { databaseCopies, scheduledCopies, withRelease } from '../lib/saved-data.js'
import {
  chooseSnapshot,
  interruptedSnapshot,
  ownSnapshots,
  type Snapshot,
  snapshotInS3,
  snapshotsInS3,
  snapshotsOnDisk,
  tokenFileAt,
} from '../lib/snapshots.js'

const server = z.strictObject({
  host: text,
  directory: text.describe('The snapshot directory of the server.'),
  files: z
    .array(z.looseObject({ path: text, size: z.number(), mtime: z.number() }))
    .describe('The results of `find` for the directories of snapshots and tokens.'),
  state: z.string().default('').describe('The state of an interrupted restore.'),
})

export const k3sSnapshotsModule = defineControl({
  name: 'k3s_snapshots',
  doc: {
    summary: 'List the etcd snapshots of k3s, and select one',
    description:
      'Returns `snapshots` (newest first) and `table`. With `choose`, it also returns `chosen`, the selected snapshot, ' +
      'and `token_file`, the file with the cluster token of that time. Earlier tasks must read the files of the servers.',
    examples: [
      '- k3s_snapshots: { servers: "<%= k3s_snapshot_servers %>", choose: latest }\n  register: k3s_snapshot_choice',
    ],
  },
  args: z.strictObject({
    servers: z.array(server).describe('The servers, each with its files.'),
    s3: z.string().default('').describe('The output of `k3s etcd-snapshot ls --output json`.'),
    bucket: z.string().default('').describe('The response of S3 to the request of `k3s_s3_request`.'),
    uses_s3: bool
      .default(false)
      .describe('Whether k3s also stores snapshots in S3. A snapshot that is not listed may be there.'),
    choose: text.optional().describe('Name of the snapshot to select, or `latest`.'),
    nodes: z
      .array(text)
      .optional()
      .describe('The node names of the servers. `latest` selects only their snapshots.'),
    new_machines: bool
      .default(false)
      .describe('Whether `latest` may select any snapshot if these nodes took none.'),
    now: int.default(0).describe('The current time of the servers, in seconds since 1970.'),
  }),
  once: true,
  run({ servers, s3, bucket, uses_s3, choose, nodes, new_machines, now }) {
    const all = [
      ...servers.flatMap(({ host, directory, files }) => snapshotsOnDisk(host, directory, files)),
      ...servers.flatMap(({ host, files }) => [
        ...scheduledCopies(host, files),
        ...databaseCopies(host, files),
      ]),
      ...snapshotsInS3(s3),
      ...snapshotsInListing(bucket),
    ]
    const snapshots = [...all].sort((a, b) => b.time - a.time)
    const entries = snapshots.map(({ name, time, host, path, bytes }) => ({
      name,
      time: timeText(time),
      host,
      path,
      bytes,
    }))
    const listed = { snapshots, entries, table: table(snapshots) }
    if (choose === undefined) return { fields: listed }
    const states = servers.map(({ state }) => state)
    const wanted = choose === 'latest' ? (interruptedSnapshot(states, now) ?? choose) : choose
    const isListed = s3 !== '' || bucket !== ''
    const unlisted = uses_s3 && !isListed && wanted !== 'latest' ? snapshotInS3(wanted, now) : undefined
    const own = wanted === 'latest' && nodes ? ownSnapshots(all, nodes) : all
    if (own.length === 0 && all.length > 0 && !new_machines)
      throw new ModuleFailure(
        refusal(
          'no server of this cluster took one of the snapshots, so they may be of another cluster',
          `To restore the newest anyway, use ${optionText('snapshot', snapshots[0]!.name)}`,
        ),
        listed,
      ).coded('other-cluster-backup')
    const chosen = chooseSnapshot(own.length > 0 ? own : all, wanted) ?? unlisted
    if (!chosen) throw new ModuleFailure(notFoundMessage(wanted, snapshots), listed).coded('missing-backup')
    const tokenServer = servers.find(({ host }) => host === chosen.host) ?? servers[0]
    return {
      fields: {
        ...listed,
        chosen: withRelease(
          chosen,
          servers.flatMap(({ files }) => files),
        ),
        token_file: chosen.token ?? tokenFileAt(chosen.time, tokenServer?.files ?? []) ?? null,
      },
    }
  },
})

function notFoundMessage(wanted: string, snapshots: readonly Snapshot[]): Problem {
  if (snapshots.length === 0)
    return refusal('the servers have no etcd snapshots', {
      text: 'Choose a backup instead',
      command: 'backups',
    })
  const names = snapshots.slice(0, 5).map(({ name }) => name)
  return wrongSetting(
    'snapshot',
    `no server has a snapshot '${wanted}'; the newest are ${names.join(', ')}`,
    { text: 'List all', command: 'snapshots' },
  )
}

const timeText = (seconds: number): string => new Date(seconds * 1000).toISOString().replace('.000', '')

function table(snapshots: readonly Snapshot[]): string[] {
  if (snapshots.length === 0)
    return [
      'The servers have no snapshots. To schedule them, set cluster_backup_interval.',
      `For the backups on your machine, run ${commandText('backups')}`,
    ]
  const rows = snapshots.map(({ name, host, bytes, time, datastore }) => [
    timeText(time),
    host ?? 'S3',
    datastore === 'sqlite' ? '-' : `${(bytes / 1_048_576).toFixed(1)} MiB`,
    name,
  ])
  return alignColumns([['TIME', 'ON', 'SIZE', 'NAME'], ...rows])
}
