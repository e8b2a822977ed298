import { relative } from 'node:path'
import { defineControl, z } from 'tsplay'
import { bool, int, text } from 'tsplay/kit'
import { hostsArgument } from 'tsplay/roles/lib/cluster/cluster-args.js'
import { alignColumns } from 'tsplay/roles/lib/cluster/table.js'
import { halfways } from 'tsplay/roles/lib/cluster/types.js'
import { typed } from 'tsplay/roles/lib/plan/arguments.js'
import type { Assessment } from 'tsplay/roles/lib/state/assessment.js'
import { plainLine, prose, verbatim } from 'tsplay/roles/lib/status/diagnosis/text.js'
import { shellWord } from 'tsplay/roles/lib/status/diagnosis/types.js'
import type { HostView } from 'tsplay/roles/lib/status/host.js'
import type { ClusterItem } from 'tsplay/roles/lib/status/items.js'
import { statusOf } from 'tsplay/roles/lib/status/status.js'
import { statusLines, statusRows } from 'tsplay/roles/lib/status/status-text.js'

const host = z
  .strictObject({
    host: text,
    server: bool,
    look: z
      .string()
      .nullable()
      .describe('The output of the step `status` of the distribution; null if the host did not answer.'),
    node_name: text.nullable(),
    is_node: bool,
    installed_role: text.nullable().default(null),
    digests: z.array(z.string()),
    wanted: text.nullable(),
    runtime: text,
    cgroups: z.looseObject({ kubelet: z.string().nullish(), runtime: z.string().nullish() }),
    blocked: z
      .array(z.strictObject({ host: text, address: text, port: text }))
      .optional()
      .describe('The ports of other nodes that the host cannot reach.'),
    evidence: z.looseObject({}).optional().describe('What `kubeStatusEvidence` returns.'),
  })
  .transform(
    ({ node_name: nodeName, is_node: isNode, installed_role: installedRole, evidence, ...rest }) => ({
      ...rest,
      evidence: evidence as HostView['evidence'],
      nodeName,
      isNode,
      installedRole,
    }),
  )

/** Returns the start of a command for the same inventories. Paths below the current directory are relative. */
function commandLine(inventories: readonly string[]): string {
  const short = (path: string) => (relative('.', path).startsWith('..') ? path : relative('.', path) || '.')
  return ['tsplay', ...inventories.flatMap((path) => ['-i', shellWord(short(path))])].join(' ')
}

export const kubeStatusModule = defineControl({
  name: 'kube_status',
  doc: {
    summary: 'Show the status of a cluster, and its differences from the inventory',
    description:
      'Returns `status` (the data that status.yaml writes as JSON) and `lines` (the same as text). Earlier tasks must collect the data.',
    examples: [
      '- kube_status: { cluster: shop, distribution: k3s, hosts: "<%= kube_status_hosts %>" }\n  register: kube_status_result',
    ],
  },
  args: z.strictObject({
    cluster: text.describe('Name of the cluster.'),
    distribution: text.describe('Name of the distribution, for messages.'),
    hosts: z.array(host).describe('The hosts of the cluster, each with the data that was read there.'),
    others: hostsArgument.default([]).describe('The hosts of the inventory that are not in this run.'),
    silent: z.array(text).optional().describe('The unreachable hosts that give no answer. Default: all.'),
    spare: z.array(text).default([]).describe('The agents that are no nodes, and do not join.'),
    halfway: z
      .record(z.string(), z.enum(halfways))
      .default({})
      .describe('The hosts that a run has left in the middle of a change.'),
    spare_pools: z
      .record(z.string(), text)
      .default({})
      .describe('For each host whose pool has a spare host, that pool.'),
    problems: z
      .record(z.string(), z.array(text))
      .default({})
      .describe('Problems that earlier tasks have found, by code.'),
    warnings: z.record(z.string(), z.array(text)).default({}).describe('Warnings of earlier tasks, by code.'),
    backup_age: int.nullable().default(null).describe('Age of the newest scheduled backup, in seconds.'),
    items: typed<readonly ClusterItem[] | null>('The nodes and pods, from `kube_workloads`.').optional(),
    asked: bool.default(true).describe('Whether the run includes a server.'),
    node_subnets: bool
      .default(false)
      .describe('Whether pods get their addresses from the subnets of their nodes.'),
    agentless: z
      .array(z.looseObject({ learner: bool, healthy: bool }))
      .default([])
      .describe('Members of etcd that are not nodes.'),
    voters: z
      .record(z.string(), bool)
      .default({})
      .describe('Whether each node votes in etcd, if its conditions do not tell.'),
    zones: z
      .strictObject({
        label: text.describe('The label with the zone of a node.'),
        etcd: z
          .record(z.string(), text.nullable())
          .describe('The zone of each etcd server in the inventory.'),
      })
      .optional()
      .describe('Where the zones of the etcd members are.'),
    etcd: bool.default(false).describe('Whether the inventory describes a cluster with etcd.'),
    members: z.array(text).default([]).describe('The servers that run etcd.'),
    answered: text.nullable().default(null).describe('The server that `items` are from.'),
    assessment: z.unknown().optional().describe('The result of `kubeAssessment`.') as z.ZodType<
      Assessment | undefined
    >,
    backup: text.nullable().default(null).describe('The newest backup of this cluster.'),
    snapshot: z
      .strictObject({
        time: z.number().nullable().describe('The time of the newest snapshot, in seconds since 1970.'),
        has_token: bool.describe('Whether the inventory has the token.'),
        token_prefix: text
          .nullable()
          .default(null)
          .describe('How the token must begin for the agents to follow.'),
      })
      .optional()
      .describe('Set if the servers upload to S3.'),
    endpoint: text
      .nullable()
      .default(null)
      .describe('The server that `api_endpoint` names, or else `api_endpoint`.'),
    inventories: z
      .array(text)
      .default([])
      .describe('The inventories of the run, for the commands of a diagnosis.'),
    timeout: int.default(120).describe('Time limit of advised commands that wait, in seconds.'),
    min_days: int.default(30).describe('Report certificates that expire within this number of days.'),
    database: bool.default(false).describe('Whether the cluster uses an external database.'),
  }),
  once: true,
  readOnly: true,
  run({
    cluster,
    distribution,
    hosts,
    others,
    silent,
    spare,
    halfway,
    spare_pools: sparePools,
    problems,
    warnings,
    backup_age: backupAge,
    items = null,
    asked,
    node_subnets: usesSubnets,
    min_days: minDays,
    database,
    agentless,
    voters,
    zones,
    etcd,
    members,
    answered,
    assessment,
    backup,
    snapshot,
    endpoint,
    inventories,
    timeout,
  }) {
    const status = statusOf({
      cluster,
      distribution,
      hosts,
      others,
      silent,
      spare,
      sparePools,
      problems,
      warnings,
      backupAge,
      items,
      agentless,
      voters,
      zones,
      asked,
      usesSubnets,
      assessment,
      repair: {
        members: etcd ? members : [],
        halfway,
        spare,
        answered,
        backup,
        snapshot,
        endpoint,
        tsplay: commandLine(inventories),
        timeout,
      },
      minDays,
      now: new Date(),
    })
    const rows = [
      ...alignColumns(statusRows(status)).map((line) => verbatim(line)),
      prose(''),
      ...statusLines(status, { distribution, asked, database, etcd, backup, snapshot }),
    ]
    return { fields: { status, rows, lines: rows.map(plainLine) } }
  },
})
