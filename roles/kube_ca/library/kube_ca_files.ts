import { homedir } from 'node:os'
import { join, resolve } from 'node:path'
import { defineControl, ModuleFailure, z } from 'tsplay'
import { bool, existsSync, path, text } from 'tsplay/kit'
import { fileNames, hostFiles, otherAuthorities, readAuthorities, trustWarnings } from '../lib/authorities.js'
import { CaFileError, textOf } from '../lib/pem.js'

const layout = z.strictObject({
  dir: path.describe('Directory of the CAs on a server.'),
  names: z
    .array(text)
    .describe('The CAs, each with NAME.crt and NAME.key. The first one is that of the API.'),
  chains: bool.describe('Whether NAME.crt may have more than one certificate.'),
  service_key: text.describe('File of the key that signs the tokens of service accounts.'),
  service_public_key: text.nullable().describe('File of its public key.'),
  advice: text.describe('How a running cluster gets other CAs.'),
})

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
    source: z
      .strictObject({
        dir: text.describe('The directory. The files can also be in its subdirectory `tls`.'),
        base: text.describe('Where a relative `dir` starts.'),
        layout: layout.describe('Where the distribution has its CAs.'),
      })
      .describe('The CAs to read.'),
    present: z
      .string()
      .default('')
      .describe('The CAs of a server, each after a line `== NAME`. Fails if one differs.'),
    with_keys: bool.default(false).describe('Return the files. Use it with `no_log`.'),
  }),
  readOnly: true,
  async run({ source: { dir, base, layout }, present, with_keys }, control) {
    const top = resolve(base, dir.replace(/^~(?=\/)/, homedir()))
    if (!existsSync(top)) throw new ModuleFailure(`cluster_ca_dir ${top} does not exist`)
    const folder = existsSync(join(top, 'tls', `${layout.names[0]}.crt`)) ? join(top, 'tls') : top
    const given = new Map<string, string>()
    for (const name of fileNames(layout).filter((name) => existsSync(join(folder, name))))
      given.set(name, textOf(await control.files.readFile(join(folder, name))))
    try {
      const authorities = readAuthorities(given, layout, Date.now())
      const differingFiles = otherAuthorities(authorities, present)
      if (differingFiles.length > 0)
        throw new CaFileError(
          `${control.host} already has other CAs in ${layout.dir} (${differingFiles.join(', ')}). To keep them, remove cluster_ca_dir. ${layout.advice}`,
        )
      return {
        fields: {
          warnings: trustWarnings(authorities),
          files: with_keys ? hostFiles(authorities, layout) : [],
        },
      }
    } catch (error) {
      throw error instanceof CaFileError
        ? new ModuleFailure(`cluster_ca_dir ${folder}: ${error.message}`)
        : error
    }
  },
})
