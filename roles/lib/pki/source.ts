import { homedir } from 'node:os'
import { join, resolve } from 'node:path'
import { ModuleFailure, z } from 'tsplay'
import { bool, existsSync, path, text, wrongSetting } from 'tsplay/kit'
import { type Authorities, fileNames, otherAuthorities, readAuthorities } from './authorities.js'
import { CaFileError, textOf } from './pem.js'
import type { Signer } from './sign.js'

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

export const sourceArgument = z
  .strictObject({
    dir: text.describe('The directory. The files can also be in its subdirectory `tls`.'),
    base: text.describe('Where a relative `dir` starts.'),
    layout: layout.describe('Where the distribution has its CAs.'),
  })
  .describe('The CAs to read.')

export const presentArgument = z
  .string()
  .default('')
  .describe('The CAs of a server, each after a line `== NAME`. Fails if one differs.')

/** Reads and checks the CAs in cluster_ca_dir, and compares them with those that a host has. @throws ModuleFailure */
export async function readSource(
  { dir, base, layout }: z.output<typeof sourceArgument>,
  present: string,
  control: { readonly host: string; readonly files: { readFile(path: string): Promise<Buffer> } },
): Promise<Authorities> {
  const top = resolve(base, dir.replace(/^~(?=\/)/, homedir()))
  if (!existsSync(top))
    throw new ModuleFailure(
      wrongSetting(
        'cluster_ca_dir',
        `cluster_ca_dir ${top} does not exist`,
        'Correct the path, or remove this setting',
      ),
    )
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
    return authorities
  } catch (error) {
    throw error instanceof CaFileError
      ? new ModuleFailure(wrongSetting('cluster_ca_dir', `cluster_ca_dir ${folder}: ${error.message}`))
      : error
  }
}

export const signersOf = ({ authorities }: Authorities): Readonly<Record<string, Signer>> =>
  Object.fromEntries(
    authorities.map(({ name, certificates: [certificate], key }) => [name, { certificate, key }]),
  )
