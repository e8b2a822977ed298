import { defineControl, ModuleFailure, z } from 'tsplay'
import {
  bool,
  commandText,
  int,
  optionText,
  type Problem,
  refusal,
  text,
  withCode,
  wrongSetting,
} from 'tsplay/kit'
import { alignColumns } from 'tsplay/roles/lib/cluster/table.js'
import { creationTime, latestSnapshot } from 'tsplay/roles/lib/k3s/restore/latest.js'
import { databaseCopies, scheduledCopies, withRelease } from 'tsplay/roles/lib/k3s/restore/saved-data.js'
import {
  chooseSnapshot,
  interruptedSnapshot,
  type Snapshot,
  snapshotInS3,
  snapshotsOnDisk,
  tokenFileAt,
} from 'tsplay/roles/lib/k3s/restore/snapshots.js'

const server = z.strictObject({
  host: text,
  directory: text.describe('The snapshot directory of the server.'),
  downloads: text.optional().describe('The directory with the snapshot that a restore has downloaded.'),
  files: z
    .array(z.looseObject({ path: text, size: z.number(), mtime: z.number() }))
    .describe('The results of `find` for the directories of snapshots and tokens.'),
  state: z.string().default('').describe('The state of an interrupted restore.'),
})

const inS3 = z.strictObject({
  snapshots: z
    .array(z.strictObject({ name: text, host: z.null(), path: text, bytes: z.number(), time: z.number() }))
    .default([])
    .describe('The listed snapshots.'),
  problem: text.optional().describe('Why they are unknown.'),
  can_download: bool.default(false).describe('Whether a restore can try one that is not listed.'),
})

const bucketRemedy = 'Correct the etcd-s3 settings, or give them in snapshot_s3'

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
    s3: inS3.optional().describe('The snapshots in S3, if k3s stores any there.'),
    choose: text.optional().describe('Name of the snapshot to select, or `latest`.'),
    nodes: z
      .array(text)
      .optional()
      .describe('The node names of the servers. `latest` selects only their snapshots.'),
    new_machines: bool
      .default(false)
      .describe('Whether the user brings the token, so that `latest` may select a snapshot of other nodes.'),
    now: int.default(0).describe('The current time of the servers, in seconds since 1970.'),
  }),
  once: true,
  run({ servers, s3, choose, nodes, new_machines, now }) {
    const all = [
      ...servers.flatMap(({ host, directory, downloads, files }) =>
        [directory, downloads ?? []].flat().flatMap((each) => snapshotsOnDisk(host, each, files)),
      ),
      ...servers.flatMap(({ host, files }) => [
        ...scheduledCopies(host, files),
        ...databaseCopies(host, files),
      ]),
      ...(s3?.snapshots ?? []),
    ]
    const snapshots = [...all].sort((a, b) => b.time - a.time)
    const entries = snapshots.map(({ name, time, host, path, bytes }) => ({
      name,
      time: timeText(time),
      host,
      path,
      bytes,
    }))
    const data = { snapshots: entries, ...(s3?.problem !== undefined && { s3_problem: s3.problem }) }
    const listed = { snapshots, entries, data, table: table(snapshots) }
    const unread =
      s3?.problem === undefined ? undefined : withCode('bucket', refusal(s3.problem, bucketRemedy))
    const unreadWarnings = unread
      ? [{ ...unread, cause: `the snapshots in S3 are not listed: ${unread.cause}` }]
      : []
    // An error must not look like an empty list.
    if (unread && all.length === 0 && choose === undefined) throw new ModuleFailure(unread)
    if (choose === undefined) return { fields: listed, warnings: unreadWarnings }
    const states = servers.map(({ state }) => state)
    const wanted = choose === 'latest' ? (interruptedSnapshot(states, now) ?? choose) : choose
    const files = servers.flatMap((each) => each.files)
    const { chosen, warning } =
      wanted === 'latest'
        ? latestSnapshot(all, { nodes, created: creationTime(files), bringsToken: new_machines })
        : {
            chosen: chooseSnapshot(all, wanted) ?? (s3?.can_download ? snapshotInS3(wanted, now) : undefined),
          }
    if (!chosen && unread) throw new ModuleFailure(unread, listed)
    if (!chosen) throw new ModuleFailure(notFound(wanted, snapshots), listed)
    const tokenServer = servers.find(({ host }) => host === chosen.host) ?? servers[0]
    return {
      fields: {
        ...listed,
        chosen: withRelease(chosen, files),
        token_file: chosen.token ?? tokenFileAt(chosen.time, tokenServer?.files ?? []) ?? null,
      },
      warnings: [
        ...unreadWarnings,
        ...(warning
          ? [refusal(warning, { text: 'To choose another, list them', command: 'snapshots' })]
          : []),
      ],
    }
  },
})

function notFound(wanted: string, snapshots: readonly Snapshot[]): Problem {
  const names = snapshots.slice(0, 5).map(({ name }) => name)
  if (wanted === 'latest' && names[0] !== undefined)
    return withCode(
      'other-cluster-backup',
      refusal(
        'no server of this cluster took one of the snapshots, so they may be of another cluster',
        `To restore the newest anyway, use ${optionText('snapshot', names[0])}`,
      ),
    )
  return withCode(
    'missing-backup',
    names.length === 0
      ? refusal('the servers have no etcd snapshots', { text: 'Choose a backup instead', command: 'backups' })
      : wrongSetting('snapshot', `no server has a snapshot '${wanted}'; the newest are ${names.join(', ')}`, {
          text: 'List all',
          command: 'snapshots',
        }),
  )
}

const timeText = (seconds: number): string => new Date(seconds * 1000).toISOString().replace('.000', '')

function table(snapshots: readonly Snapshot[]): string[] {
  if (snapshots.length === 0)
    return [
      'The servers have no snapshots yet.',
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
