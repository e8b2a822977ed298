import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, text } from 'tsplay/kit'
import type { Takeover } from 'tsplay/roles/lib/k3s/adopt/losses.js'
import { describeLosses } from 'tsplay/roles/lib/k3s/adopt/refusal.js'

const data = z.record(z.string(), z.unknown())

export const k3sLosses = defineControl({
  name: 'k3s_losses',
  doc: {
    summary: 'Check that configuring a k3s node loses none of its settings',
    description: 'Fails with the lost settings and the inventory lines that keep them. Changes nothing.',
    examples: [
      '- k3s_losses: { actual: <%= facts.k3s %>, next: <%= k3s_next %>, hostname: <%= facts.hostname %> }',
    ],
  },
  args: z.strictObject({
    actual: data.describe('`facts.k3s`'),
    next: data.describe('The settings and the environment after the run.'),
    hostname: text.describe('The default name of the node.'),
    url: text.nullable().default(null).describe('The URL that the node will join.'),
    servers: z.array(text).default([]).describe('The names and addresses of the servers.'),
    registries: z.unknown().default(null).describe('The data for registries.yaml.'),
    files: z.array(text).default([]).describe('The names in `k3s_files`.'),
    accept: bool.default(false).describe('Only name the losses.'),
  }),
  readOnly: true,
  run({ accept, ...takeover }, { host }) {
    const found = describeLosses(host, takeover as unknown as Takeover)
    if (found === null) return { fields: { losses: [] } }
    if (!accept) throw new ModuleFailure(found.refusal, { losses: found.losses }).coded('settings-loss')
    return { fields: { losses: found.losses }, says: ['these settings are discarded:', ...found.losses] }
  },
})
