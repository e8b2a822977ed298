import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, name, problemText, reason, text } from 'tsplay/kit'
import { checkChange } from 'tsplay/roles/lib/k3s/upgrade/check.js'

const release = text.nullable().describe('A k3s release; null if k3s is not installed, or does not change.')
const config = z
  .record(z.string(), z.unknown())
  .describe('The settings of config.yaml and of the command line.')

const args = z.strictObject({
  node: z
    .strictObject({
      name: name.describe('Name of the host.'),
      server: bool.describe('Whether the node is a server.'),
      etcd: bool.describe('Whether the node is an etcd member.'),
      agent: bool.describe('Whether the node runs pods.'),
      from: release,
      to: release,
      cgroup: z
        .union([z.literal(1), z.literal(2)])
        .nullable()
        .default(null)
        .describe('The cgroup version of the host.'),
      kubelet_args: z.array(text).default([]).describe('`kubelet-arg`'),
      disabled: z.array(text).default([]).describe('Components in the setting `disable`.'),
    })
    .describe('The node to check.'),
  place: z
    .object({
      running: bool.describe('Whether k3s runs.'),
      node_id: bool.default(false).describe('`with-node-id`'),
    })
    .optional()
    .describe('The current state of the host.'),
  servers: z
    .array(z.strictObject({ name, from: release, to: text }))
    .describe('All servers of the cluster, with their releases before and after the change.'),
  settings: z
    .strictObject({
      wanted: config,
      other: z
        .strictObject({ name: name.describe('Name of the host.'), wanted: config })
        .optional()
        .describe('Another server in this run.'),
      running: z
        .strictObject({
          name: name.describe('Name of the host.'),
          config,
          managed: bool.default(true).describe('Whether tsplay has configured that server.'),
          changes: bool.describe('Whether this run also changes that server.'),
          failing: bool
            .default(false)
            .describe('Whether its k3s keeps starting. Its networks may then be corrected.'),
        })
        .optional()
        .describe('An existing server of the cluster.'),
    })
    .optional()
    .describe(
      'For servers: the new configuration of this server, of another server in this run, and the current one of a running server.',
    ),
  encryption: z
    .enum(['none', 'off', 'on'])
    .default('none')
    .describe('The encryption status of Secrets on the running server.'),
  problems: z.array(reason).default([]).describe('Problems that earlier tasks have found.'),
})

export const k3sUpgradeCheckModule = defineControl({
  name: 'k3s_upgrade_check',
  doc: {
    summary: 'Check whether a node can change to another release or configuration of k3s',
    description:
      'Fails with a list of all problems: the upgrade path of etcd, cgroup v1, settings that must be the same on ' +
      'all servers, and the encryption of Secrets. Returns `warnings` about the new release. Changes nothing.',
    examples: [
      '- k3s_upgrade_check:\n    node: { name: s1, server: true, etcd: true, agent: true, from: v1.33.10+k3s1, to: v1.34.8+k3s1 }\n    servers: []\n  register: check',
    ],
  },
  args,
  readOnly: true,
  run({ node: { kubelet_args: kubeletArgs, ...node }, place, problems, ...rest }) {
    const found = checkChange({
      ...rest,
      node: { ...node, kubeletArgs },
      place: place && { running: place.running, nodeId: place.node_id },
    })
    const all = new Map([...problems, ...found.problems].map((problem) => [problemText(problem), problem]))
    if (all.size > 0)
      throw new ModuleFailure([...all.values()], { problems: [...all.keys()] })
        .coded('unsupported-change')
        .concluding('No host was touched')
    return { fields: { warnings: found.warnings } }
  },
})
