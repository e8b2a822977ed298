import { defineControl, z } from 'tsplay'
import { bool } from 'tsplay/kit'
import { serviceKeyFiles, signedFiles } from 'tsplay/roles/lib/kubeadm/external-ca.js'
import { signedText } from 'tsplay/roles/lib/kubeadm/signed.js'
import type { NodeSettings } from 'tsplay/roles/lib/kubeadm/types.js'
import { readSource, signersOf, sourceArgument } from 'tsplay/roles/lib/pki/source.js'
import { typed } from 'tsplay/roles/lib/plan/arguments.js'

export const kubeadmSign = defineControl({
  name: 'kubeadm_sign',
  doc: {
    summary: 'Sign the certificates of a kubeadm node with the CAs on the controller',
    description: 'Returns the files with their new keys as `text`. Use it with `no_log`. Changes nothing.',
    examples: [
      '- kubeadm_sign: { source: "<%= kube_ca_request %>", node: "<%= kubeadm_settings %>" }\n  no_log: true',
    ],
  },
  args: z.strictObject({
    source: sourceArgument,
    node: typed<NodeSettings>('`kubeadm_settings`'),
    creates: bool.default(false).describe('Whether the node creates the cluster.'),
  }),
  readOnly: true,
  async run({ source, node, creates }, control) {
    const read = await readSource(source, '', control)
    const files = [
      ...(await signedFiles(node, signersOf(read), Date.now())),
      ...(creates ? serviceKeyFiles(read.serviceKeys) : []),
    ]
    return { fields: { text: signedText(files) } }
  },
})
