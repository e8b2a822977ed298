import { z } from 'zod'
import { creation, deletion, presence } from '../../changes.js'
import { webOptions, webVars } from '../files/lib/download.js'
import { expandHome, findPath } from '../files/lib/fragments.js'
import { webGet } from '../files/lib/web-get.js'
import { type Change, defineModule, ModuleFailure, type ProbeHost } from '../kit/module.js'
import { mustRun } from '../kit/outcome.js'
import { bool, text, textList } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { type OpenPgpKey, readKeys } from './lib/openpgp.js'

const isId = (key: string) =>
  /^(0x)?([0-9a-fA-F]{8}|[0-9a-fA-F]{16}|[0-9a-fA-F]{40}|[0-9a-fA-F]{64})$/.test(key)
const isUrl = (key: string) => /^(https?|ftp):\/\/\S+$/.test(key) && URL.canParse(key)
const isPath = (key: string) => /^(\/|~\/)/.test(key) && !/[\n\r]/.test(key)
const normalizeId = (id: string) => id.replace(/^0x/i, '').replace(/\s+/g, '').toUpperCase()

const args = z
  .strictObject({
    key: text
      .refine((v) => isId(v) || isUrl(v) || isPath(v), 'must be a file on the host, a URL or a key ID')
      .describe('Path of a key file on the host, a URL, or a key ID.'),
    state: z.enum(['present', 'absent']).default('present'),
    fingerprint: textList
      .refine((list) => list.every((v) => /^([0-9A-F]{40}|[0-9A-F]{64})$/.test(normalizeId(v))), {
        message: 'must be whole fingerprints: 40 or 64 hexadecimal digits',
      })
      .optional()
      .describe('Expected fingerprints. If all of these keys are installed, nothing is downloaded.'),
    validate_certs: bool.default(true).describe('Verify the TLS certificate of the server.'),
  })
  .superRefine((value, context) => {
    if (value.fingerprint && isId(value.key))
      context.addIssue({ code: 'custom', message: 'needs a file or a URL', path: ['fingerprint'] })
  })

type Args = z.output<typeof args>

/** A key imported into rpm, and the gpg-pubkey package that represents it. */
interface ImportedKey {
  readonly package: string
  readonly fingerprint: string
}

interface State {
  readonly imported: readonly ImportedKey[]
  /** The parsed keys and the text of the file or URL. Undefined if it was not read or the file is missing. */
  readonly wanted?: { readonly keys: readonly OpenPgpKey[]; readonly text: string }
  readonly missing?: boolean
}

// `rpm -q` also exits with 1 if no key is installed, so its message is needed to detect an unreadable database.
const probeScript = shellScript(
  'probe-rpm-key',
  'probe',
  ['file', 'url', 'timeout', ...webVars],
  `${expandHome}${findPath}${webGet}PATH=$PATH:/usr/sbin:/sbin
command -v rpm >/dev/null 2>&1 || { echo 'rpm is not installed on this host' >&2; exit 1; }
if ! cmd_output=$(rpm -q gpg-pubkey --qf 'package %{NAME}-%{VERSION}-%{RELEASE}\\n%{DESCRIPTION}\\n' 2>&1); then
  case $cmd_output in
    *error:*) printf '%s\\n' "$cmd_output" >&2; exit 1 ;;
    *'is not installed'*) cmd_output='' ;;
    *) printf '%s\\n' "$cmd_output" >&2; exit 1 ;;
  esac
fi
printf '%s\\n' "$cmd_output"
if [ -n "$url" ]; then
  echo '=== key'
  web_get - || { printf '%s\\n' "could not fetch $url" >&2; exit 1; }
elif [ -n "$file" ]; then
  fs_expand "$file"
  fs_find "$fs_path" || { echo '=== missing'; exit 0; }
  echo '=== key'
  cat <"$fs_path" || exit 1
fi`,
)

const applyScript = shellScript(
  'apply-rpm-key',
  'apply',
  ['key', 'remove'],
  `PATH=$PATH:/usr/sbin:/sbin
if [ -n "$key" ]; then
  file=$(mktemp) || exit 1
  trap 'rm -f -- "$file"' EXIT
  trap 'exit 143' HUP INT TERM
  printf '%s\\n' "$key" >"$file" && rpm --import "$file" || exit 1
fi
printf '%s\\n' "$remove" | while IFS= read -r name; do
  [ -z "$name" ] || rpm -e --allmatches -- "$name" || exit 1
done`,
)

/** Manages rpm signing keys. */
export const rpmKey = defineModule({
  name: 'rpm_key',
  doc: {
    summary: 'Add or remove rpm signing keys',
    description: 'Keys are identified by their full fingerprints. The host does not need gpg.',
    examples: [
      '- name: Trust the key of Rancher\n  rpm_key:\n    key: https://rpm.rancher.io/public.key\n    fingerprint: C8CF F216 4551 26E9 B9C9  18BE 925E A29A E257 814A',
      '- name: Remove a key\n  rpm_key: { key: E257814A, state: absent }',
    ],
  },
  args,
  probe: (host, args: Args) => probe(host, args),
  diff: (args, state) => plan(args, state),
  async apply(host, args, { data, requires }) {
    if (requires?.length) throw new ModuleFailure(`${args.key} does not exist`)
    const action = args.state === 'present' ? `import ${args.key}` : `remove ${args.key}`
    await mustRun(host, applyScript({ key: data.key, remove: data.remove.join('\n') }), action)
    return {}
  },
  result: (args) => ({ key: args.key }),
})

async function probe(host: ProbeHost, args: Args): Promise<State> {
  const fingerprints = args.fingerprint?.map(normalizeId)
  // Skip the download if all fingerprints are already installed.
  if (isUrl(args.key) && fingerprints && fingerprints.length > 0) {
    const state = await queryKeys(host, args, false)
    const importedFingerprints = state.imported.map(({ fingerprint }) => fingerprint)
    if (args.state === 'present' && fingerprints.every((one) => importedFingerprints.includes(one)))
      return state
  }
  return queryKeys(host, args, true)
}

async function queryKeys(
  host: ProbeHost,
  { key, validate_certs }: Args,
  readSource: boolean,
): Promise<State> {
  const url = readSource && isUrl(key) ? key : ''
  const file = readSource && isPath(key) ? key : ''
  const web = webOptions({ url, sha256: '', headers: {}, validateCerts: validate_certs })
  const { stdout } = await host.query(probeScript({ file, url, timeout: '10', ...web }))
  const printed = stdout.toString('utf8')
  const [rpmOutput = '', text] = printed.split(/^=== key\n/m, 2)
  const imported = rpmOutput.split(/^package /m).flatMap((part) => {
    const [name = ''] = part.split('\n')
    if (!name.startsWith('gpg-pubkey-')) return []
    return [{ package: name, fingerprint: readKeys(part, `rpm’s ${name}`)[0]!.fingerprint }]
  })
  if (/^=== missing$/m.test(rpmOutput)) return { imported, missing: true }
  return { imported, ...(text === undefined ? {} : { wanted: { text, keys: readKeys(text, key) } }) }
}

/** The key text to import, or '' for none, and the key packages to remove. */
interface Changes {
  readonly key: string
  readonly remove: readonly string[]
}

function plan(args: Args, state: State): Change<Changes> | undefined {
  const { imported, wanted } = state
  const subject = `rpm key ${args.key}`
  if (state.missing) {
    const summary = [presence(args.state === 'present', args.key, 'import')]
    return { summary, requires: [`file:${args.key}`], data: { key: '', remove: [] } }
  }
  checkFingerprints(args, wanted?.keys ?? [])
  if (args.state === 'absent') {
    const toRemove = imported.filter(({ fingerprint }) =>
      wanted
        ? wanted.keys.some((key) => key.fingerprint === fingerprint)
        : fingerprint.endsWith(normalizeId(args.key)),
    )
    if (toRemove.length === 0) return undefined
    return {
      summary: toRemove.map(({ fingerprint }) => deletion(`the key ${fingerprint}`)),
      differences: [{ subject, before: lines(toRemove), after: '' }],
      data: { key: '', remove: toRemove.map((one) => one.package) },
    }
  }
  if (!wanted) {
    const isUrlOrImported =
      isUrl(args.key) || imported.some(({ fingerprint }) => fingerprint.endsWith(normalizeId(args.key)))
    if (isUrlOrImported) return undefined
    throw new ModuleFailure(
      `rpm does not have the key ${args.key}`,
      {},
      'to import it, set key to a file or URL',
    )
  }
  const toImport = wanted.keys.filter(
    (key) => !imported.some(({ fingerprint }) => fingerprint === key.fingerprint),
  )
  if (toImport.length === 0) return undefined
  return {
    summary: toImport.map(({ fingerprint }) => creation(`the key ${fingerprint}`, 'import')),
    differences: [{ subject, before: '', after: lines(toImport) }],
    data: { key: wanted.text, remove: [] },
  }
}

const lines = (keys: readonly { readonly fingerprint: string }[]) =>
  keys.map(({ fingerprint }) => `${fingerprint}\n`).join('')

function checkFingerprints({ fingerprint = [], key }: Args, keys: readonly OpenPgpKey[]): void {
  if (keys.length === 0) return
  const all = keys.flatMap((one) => [one.fingerprint, ...one.subkeys])
  const unmatched = fingerprint.map(normalizeId).find((one) => !all.includes(one))
  if (unmatched !== undefined)
    throw new ModuleFailure(
      `${key} has the fingerprint ${all.join(', ')}, not ${unmatched}: nothing was imported`,
    )
}
