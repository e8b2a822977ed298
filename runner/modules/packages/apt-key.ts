import { z } from 'zod'
import { creation, presence } from '../../changes.js'
import { applyTextFile, planTextFile, type TextFileChanges } from '../files/edit/text-file.js'
import { webOptions, webVars } from '../files/lib/download.js'
import { expandHome, findPath } from '../files/lib/fragments.js'
import { type FileProbeResult, probeFile } from '../files/lib/probe.js'
import { webGet } from '../files/lib/web-get.js'
import { type Change, defineModule, ModuleFailure, type ProbeHost } from '../kit/module.js'
import { bool, name, path, text } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { type KeyringPart, keyringBytes, splitKeyring } from './lib/openpgp.js'

const normalizeId = (id: string) => id.replace(/^0x/i, '').replaceAll(/\s+/g, '').toUpperCase()

const args = z
  .strictObject({
    id: name
      .refine(
        (v) => /^([0-9A-F]{8}|[0-9A-F]{16,})$/.test(normalizeId(v)),
        'must be 8, 16 or more hexadecimal digits',
      )
      .optional()
      .describe('ID or fingerprint of the key. If the host has it, nothing is downloaded.'),
    url: name
      .refine((v) => /^https?:\/\/\S+$/.test(v) && URL.canParse(v), 'must be a URL')
      .optional()
      .describe('URL of the key.'),
    data: text.optional().describe('The key itself.'),
    file: path.optional().describe('Key file on the host.'),
    keyserver: name
      .refine(
        (v) => /^((hkps?|https?):\/\/)?[A-Za-z0-9.-]+(:\d+)?\/?$/.test(v),
        'is not the name of a server',
      )
      .optional()
      .describe('Key server to get the key `id` from.'),
    keyring: path.optional().describe('File for the key. Default: a new file in /etc/apt/trusted.gpg.d.'),
    validate_certs: bool.default(true),
    state: z.enum(['present', 'absent']).default('present'),
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    const sources = (['url', 'data', 'file', 'keyserver'] as const).filter((key) => value[key] !== undefined)
    for (const key of sources.slice(1)) issue(`cannot be used together with ${sources[0]}`, key)
    if (value.id === undefined && (sources.length === 0 || value.keyserver !== undefined))
      issue('is required', 'id')
    if (value.state === 'present' && sources.length === 0)
      issue('url, data, file or keyserver is required', 'url')
  })

type Args = z.output<typeof args>

const folder = '/etc/apt/trusted.gpg.d'

const probeScript = shellScript(
  'probe-apt-key',
  'probe',
  ['keyring', 'file', 'url', 'timeout', ...webVars],
  `${expandHome}${findPath}${webGet}fs_expand "$keyring"
set -- "$fs_path"
[ -n "$keyring" ] || set -- /etc/apt/trusted.gpg ${folder}/*.gpg ${folder}/*.asc
for ring; do
  fs_find "$ring" || continue
  printf '=== %s\\n' "$ring"
  base64 <"$ring" || exit 1
done
if [ -n "$url" ]; then
  echo '=== key'
  { failed=$({ { web_get - || echo yes >&3; } | base64 >&4; } 3>&1); } 4>&1
  [ -z "$failed" ] || { printf '%s\\n' "could not fetch $url" >&2; exit 1; }
elif [ -n "$file" ]; then
  fs_expand "$file"
  fs_find "$fs_path" || { echo '=== missing'; exit 0; }
  echo '=== key'
  base64 <"$fs_path" || exit 1
fi`,
)

interface State {
  /** The keys in each keyring file, by path. */
  readonly keyrings: ReadonlyMap<string, readonly KeyringPart[]>
  /** The keys in the source, or undefined if it was not read. */
  readonly wanted: readonly KeyringPart[] | undefined
  readonly missing: boolean
}

/** Manages the keys that apt trusts. */
export const aptKey = defineModule({
  name: 'apt_key',
  doc: {
    summary: 'Add or remove keys that apt trusts for all repositories',
    description:
      'Deprecated in Ansible and Debian: `deb822_repository` trusts a key for its own repository only. The host needs ' +
      'neither apt-key nor gpg.',
    examples: [
      '- name: Trust a key\n  apt_key: { url: https://packages.example/key.asc, id: 9DC858229FC7DD38854AE2D88D81803C0EBFCD88 }',
    ],
  },
  args,
  async probe(host, args: Args) {
    // Skip the download if a key with this ID is already installed.
    const installed = args.id === undefined ? undefined : await queryKeyrings(host, args, false)
    const state =
      installed && keyringsWithKey(args, installed).length > 0
        ? installed
        : await queryKeyrings(host, args, true)
    const answers = await Promise.all(
      targetKeyrings(args, state).map((path) =>
        probeFile(host, { path, follow: true, contentLimit: 1024 * 1024 }),
      ),
    )
    return { ...state, answers }
  },
  diff(args, { answers, ...state }): Change<TextFileChanges[]> | undefined {
    const removes = args.state === 'absent'
    if (state.missing && !removes)
      return { summary: [creation(`the key ${args.file}`, 'add')], requires: [`file:${args.file}`], data: [] }
    const edits = answers.map((answer) => editRing(args, state, answer)).filter(({ ids }) => ids.length > 0)
    if (edits.length === 0) return undefined
    return {
      summary: edits.flatMap(({ ids }) => ids.map((id) => presence(!removes, `the key ${id}`, 'add'))),
      differences: edits.map(({ subject, ids }) => ({
        subject,
        before: '',
        after: '',
        [removes ? 'before' : 'after']: `${ids.join('\n')}\n`,
      })),
      data: edits.flatMap(({ change }) => change?.data ?? []),
    }
  },
  async apply(host, args, { data, requires }) {
    if (requires?.length) throw new ModuleFailure(`${args.file} does not exist`)
    for (const file of data) await applyTextFile(host, file)
    return {}
  },
  result: ({ id = null }) => ({ id, key_id: id === null ? null : normalizeId(id) }),
})

async function queryKeyrings(host: ProbeHost, args: Args, readSource: boolean): Promise<State> {
  const url = readSource ? (args.url ?? serverUrl(args)) : ''
  const values = {
    keyring: args.keyring ?? '',
    file: readSource ? (args.file ?? '') : '',
    url,
    timeout: '10',
  }
  const web = webOptions({ url, sha256: '', headers: {}, validateCerts: args.validate_certs })
  const printed = (await host.query(probeScript({ ...values, ...web }))).stdout.toString('latin1')
  const parts = printed.split(/^=== /m).slice(1)
  const keyrings = new Map<string, readonly KeyringPart[]>()
  let content = readSource && args.data !== undefined ? Buffer.from(args.data) : undefined
  for (const part of parts) {
    const at = part.indexOf('\n')
    const [label, body] = [part.slice(0, at), Buffer.from(part.slice(at + 1), 'base64')]
    if (label === 'key') content = body
    else if (label !== 'missing') keyrings.set(label, readRing(body, label))
  }
  const subject = args.url ?? args.file ?? args.keyserver ?? 'data'
  const wanted = content && splitKeyring(keyringBytes(content), subject)
  if (wanted?.length === 0) throw new ModuleFailure(`${subject} contains no OpenPGP key`)
  if (wanted && args.id !== undefined && !wanted.some((key) => hasId(key, args.id!)))
    throw new ModuleFailure(`${subject} contains the key ${wanted[0]!.fingerprint}, not ${args.id}`)
  return { keyrings, wanted, missing: printed.includes('=== missing\n') }
}

/** Parses a keyring. A GnuPG keybox is treated as empty, because apt cannot read that format. */
const readRing = (body: Buffer, path: string) =>
  isKeybox(body) ? [] : splitKeyring(keyringBytes(body), path)

/** Returns the key server's HTTP lookup URL. `hkp://` defaults to port 11371. */
function serverUrl({ keyserver, id }: Args): string {
  if (keyserver === undefined) return ''
  const [, scheme = 'hkps://', server = ''] = /^(\w+:\/\/)?(.*?)\/?$/.exec(keyserver) ?? []
  const isPlain = scheme === 'hkp://' || scheme === 'http://'
  const port = scheme === 'hkp://' && !/:\d+$/.test(server) ? ':11371' : ''
  return `${isPlain ? 'http' : 'https'}://${server}${port}/pks/lookup?op=get&options=mr&search=0x${normalizeId(id!)}`
}

const hasId = ({ fingerprint, subkeys }: KeyringPart, id: string) =>
  [fingerprint, ...subkeys].some((one) => one.endsWith(normalizeId(id)))

const isRequestedKey = ({ id }: Args, { wanted }: Pick<State, 'wanted'>, key: KeyringPart) =>
  id === undefined ? wanted!.some((one) => one.fingerprint === key.fingerprint) : hasId(key, id)

/** Returns the keyring files that contain any of the requested keys. */
function keyringsWithKey(args: Args, state: State): string[] {
  if (args.id === undefined && state.wanted === undefined) return []
  return [...state.keyrings]
    .filter(([, keys]) => keys.some((key) => isRequestedKey(args, state, key)))
    .map(([path]) => path)
}

/** Returns the keyring files to change. */
function targetKeyrings(args: Args, state: State): string[] {
  if (args.state === 'absent') return keyringsWithKey(args, state)
  const [key] = state.wanted ?? []
  const keyringPath = args.keyring ?? (key && `${folder}/${key.fingerprint.slice(-16)}.gpg`)
  return keyringPath === undefined ? [] : [keyringPath]
}

/** Returns the keys to add to or remove from a keyring, and the resulting file change. */
function editRing(args: Args, state: State, probed: FileProbeResult) {
  const { path, content } = probed
  const currentKeys = state.keyrings.get(path) ?? []
  const trusted = [...state.keyrings.values()].flat().map((key) => key.fingerprint)
  const keys =
    args.state === 'absent'
      ? currentKeys.filter((key) => isRequestedKey(args, state, key))
      : (state.wanted ?? []).filter((key) => !trusted.includes(key.fingerprint))
  if (content && isKeybox(content))
    throw new ModuleFailure(
      `${path} is a keybox of GnuPG, which apt cannot read`,
      {},
      'set keyring to another file',
    )
  const keysAfter =
    args.state === 'absent' ? currentKeys.filter((key) => !keys.includes(key)) : [...currentKeys, ...keys]
  const change = planTextFile(
    { mode: '0644' },
    probed,
    keysAfter.length === 0 ? undefined : encodeKeyring(path, keysAfter),
  )
  return { subject: path, ids: keys.map((key) => key.fingerprint), change }
}

/** Serializes a keyring. apt determines the format from the extension, so `.asc` files are ASCII-armored. */
function encodeKeyring(keyringPath: string, keys: readonly KeyringPart[]): string | Buffer {
  const bytes = Buffer.concat(keys.map((key) => key.bytes))
  if (!keyringPath.endsWith('.asc')) return bytes
  const lines = bytes.toString('base64').match(/.{1,64}/g) ?? []
  const [head, tail] = ['BEGIN', 'END'].map((word) => `-----${word} PGP PUBLIC KEY BLOCK-----`)
  return [head, '', ...lines, tail, ''].join('\n')
}

const isKeybox = (body: Buffer): boolean => body.toString('latin1', 8, 12) === 'KBXf'
