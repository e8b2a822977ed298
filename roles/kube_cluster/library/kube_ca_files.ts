import { defineControl, z } from 'tsplay'
import { bool, withDefaultCode } from 'tsplay/kit'
import { hostFiles, trustWarnings } from 'tsplay/roles/lib/pki/authorities.js'
import { presentArgument, readSource, sourceArgument } from 'tsplay/roles/lib/pki/source.js'

export const kubeCaFilesModule = defineControl({
  name: 'kube_ca_files',
  doc: {
    summary: 'Check the CAs for a new cluster in a directory of the controller',
    description:
      'Fails if a key or a chain is wrong. Returns `warnings`, and with `with_keys` the `files` for the first server. Changes nothing.',
    examples: [
      '- kube_ca_files:\n    source: { dir: pki, base: <%= inventory_dir %>, layout: <%= kube_authorities %> }',
    ],
  },
  args: z.strictObject({
    source: sourceArgument,
    present: presentArgument,
    report: bool.default(false).describe('Print the warnings.'),
    with_keys: bool.default(false).describe('Return the files. Use it with `no_log`.'),
  }),
  readOnly: true,
  async run({ source, present, with_keys, report }, control) {
    const authorities = await readSource(source, present, control)
    const files = with_keys ? hostFiles(authorities, source.layout) : []
    const warnings = trustWarnings(authorities)
    return { fields: { warnings, files }, warnings: report ? withDefaultCode('ca-chain', warnings) : [] }
  },
})
