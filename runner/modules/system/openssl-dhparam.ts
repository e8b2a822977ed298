import { z } from 'zod'
import { creation, deletion } from '../../changes.js'
import { applyFile } from '../files/lib/apply.js'
import { attributesAfter, type SetAttributes } from '../files/lib/attributes.js'
import { expandHome, findPath, printState } from '../files/lib/fragments.js'
import { missingOwners } from '../files/lib/missing-owners.js'
import { missingParent } from '../files/lib/missing-paths.js'
import { Reader, readState } from '../files/lib/state.js'
import { type Change, defineModule } from '../kit/module.js'
import { mustRun, outputText } from '../kit/outcome.js'
import { bool, int, mode, owner, path } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { withoutEffect } from '../kit/without-effect.js'

const args = z.strictObject({
  path: path.describe('File for the parameters.'),
  size: int
    .refine((v) => v >= 512, 'must be 512 or more')
    .default(4096)
    .describe('Size in bits. 4096 bits take minutes.'),
  state: z.enum(['present', 'absent']).default('present'),
  force: bool.default(false).describe('Generate new parameters even if the file is valid.'),
  owner: owner.optional(),
  group: owner.optional(),
  mode: mode.optional(),
  ...withoutEffect('select_crypto_backend', 'unsafe_writes'),
})

type Args = z.output<typeof args>

const probeScript = shellScript(
  'probe-dhparam',
  'probe',
  ['path'],
  `${expandHome}${findPath}${printState}fs_expand "$path"
fs_state "$fs_path" yes no
fs_find "$fs_path" || { echo absent; exit 0; }
command -v openssl >/dev/null 2>&1 || { echo 'openssl is not installed on this host' >&2; exit 1; }
openssl dhparam -in "$fs_path" -noout -text 2>/dev/null | sed -n 's/.*(\\([0-9]*\\) bit).*/\\1/p'`,
)

const applyScript = shellScript(
  'apply-dhparam',
  'apply',
  ['path', 'size', 'owner', 'group', 'mode'],
  `${expandHome}fs_expand "$path"
path=$fs_path
if [ -z "$size" ]; then rm -f -- "$path"; exit; fi
temp=$path.tsplay
trap 'rm -f -- "$temp"' EXIT
trap 'exit 143' HUP INT TERM
openssl dhparam -out "$temp" "$size" 2>/dev/null || { echo 'openssl dhparam failed' >&2; exit 1; }
if [ -f "$path" ]; then
  chown -- "$(stat -L -c %u:%g -- "$path")" "$temp" 2>/dev/null || :
  mode=\${mode:-$(stat -L -c %a -- "$path")}
fi
chmod -- "\${mode:-0644}" "$temp" || exit 1
if [ -n "$owner" ]; then chown -- "$owner" "$temp" || exit 1; fi
if [ -n "$group" ]; then chgrp -- "$group" "$temp" || exit 1; fi
mv -f -- "$temp" "$path"`,
)

/** Generates Diffie-Hellman parameters. */
export const opensslDhparam = defineModule({
  name: 'openssl_dhparam',
  doc: {
    summary: 'Generate Diffie-Hellman parameters',
    description: 'The host needs openssl.',
    examples: [
      '- name: Generate parameters for nginx\n  openssl_dhparam: { path: /etc/nginx/dhparam.pem, size: 2048 }',
    ],
  },
  args,
  async probe(host, args: Args) {
    const reader = new Reader((await host.query(probeScript({ path: args.path }))).stdout)
    return { file: readState(reader), now: outputText(reader.rest()) }
  },
  diff(
    { path, size, state, force, ...attributes },
    { file, now },
  ): Change<string | SetAttributes> | undefined {
    if (state === 'absent') return now === 'absent' ? undefined : { summary: [deletion(path)], data: '' }
    if (now === `${size}` && !force) {
      const { set, phrases } = attributesAfter(attributes, file)
      return phrases.length === 0
        ? undefined
        : { summary: phrases.map((phrase) => `${phrase} of ${path}`), data: set }
    }
    return {
      summary: [creation(`${path} (${size} bits)`, 'generate')],
      provides: [`file:${path}`],
      data: `${size}`,
    }
  },
  async findMissing(host, args, { data }) {
    if (data === '') return []
    return [...(await missingParent(host, args.path)), ...(await missingOwners(host, args))]
  },
  async apply(host, { path, owner = '', group = '', mode = '' }, { data: size }) {
    if (typeof size !== 'string') {
      await applyFile(host, { kind: 'attributes', path, set: size, follow: true })
      return {}
    }
    const script = { ...applyScript({ path, size, owner, group, mode }), timeoutMs: 60 * 60_000 }
    await mustRun(host, script, `${size === '' ? 'remove' : 'generate'} ${path}`)
    return {}
  },
  result: ({ path, size }) => ({ filename: path, size }),
})
