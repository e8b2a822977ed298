import { defineControl, z } from 'tsplay'
import { text } from 'tsplay/kit'
import { expiryWarnings } from 'tsplay/roles/lib/pki/expiry.js'

export const kubeExpiryWarnings = defineControl({
  name: 'kube_expiry_warnings',
  doc: {
    summary: 'Warn of certificates that expire soon',
    examples: [
      '- kube_expiry_warnings: { nodes: [{ host: server-1, text: "<%= files.stdout %>" }], distribution: k3s }',
    ],
  },
  args: z.strictObject({
    nodes: z
      .array(
        z.strictObject({
          host: text.describe('The host.'),
          text: z.string().describe('Each file after a line `== PATH`.'),
        }),
      )
      .describe('The certificates of each node.'),
    distribution: z.enum(['k3s', 'kubeadm']).describe('The distribution of the cluster.'),
  }),
  readOnly: true,
  run: ({ nodes, distribution }) => ({ warnings: expiryWarnings(nodes, distribution, Date.now()) }),
})
