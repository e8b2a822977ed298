import { defineControl, z } from 'tsplay'
import { text } from 'tsplay/kit'
import { continuesCa } from 'tsplay/roles/lib/k3s/credentials/authority.js'
import { bundleProblem } from 'tsplay/roles/lib/pki/authorities.js'
import { certificatesIn } from 'tsplay/roles/lib/pki/pem.js'

export const k3sCaChangesModule = defineControl({
  name: 'k3s_ca_changes',
  doc: {
    summary: 'Compare new CA certificates with the current ones of a node',
    description:
      'Returns `outdated`, the names of the files that differ, and `foreign`, the files that are not signed by a ' +
      'current root CA. Nodes with the old CA do not trust nodes with such a certificate. `unusable` is the fault of a new server-ca.crt, or null.',
    examples: ['- k3s_ca_changes: { files: "<%= k3s_ca_pairs %>" }\n  register: k3s_ca_changes'],
  },
  args: z.strictObject({
    files: z
      .array(
        z.strictObject({
          name: text.describe('Path of the file in `server/tls`.'),
          next: z.string().describe('The new certificates, as PEM.'),
          present: z.string().describe('The current certificates, as PEM.'),
        }),
      )
      .describe('The certificate files to compare.'),
  }),
  readOnly: true,
  run({ files }) {
    const changed = files.filter(({ next, present }) => next.trim() !== present.trim())
    const names = (list: typeof files) => list.map(({ name }) => name)
    const api = changed.find(({ name }) => name === 'server-ca.crt')
    return {
      fields: {
        outdated: names(changed),
        foreign: names(changed.filter((file) => !continuesCa(file))),
        unusable: (api && bundleProblem(certificatesIn(api.name, api.next))) ?? null,
      },
    }
  },
})
