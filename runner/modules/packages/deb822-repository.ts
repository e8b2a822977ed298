import { z } from 'zod'
import { deletion } from '../../changes.js'
import { applyTextFile, planTextFile, type TextFileChanges } from '../files/edit/text-file.js'
import { webOptions, webVars } from '../files/lib/download.js'
import { type FileProbeResult, probeFile } from '../files/lib/probe.js'
import { dropTempFiles } from '../files/lib/temp-files.js'
import { webGet } from '../files/lib/web-get.js'
import { type Change, defineModule, ModuleFailure } from '../kit/module.js'
import { mustRun } from '../kit/outcome.js'
import { bool, mode, name, nameList, text } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { hasSameFields, renderDeb822, slugOf } from './lib/deb822.js'

const armorHeader = '-----BEGIN PGP PUBLIC KEY BLOCK-----'
const isUrl = (value: string) => /^https?:\/\/\S+$/.test(value)
const words = nameList.refine((list) => list.every((one) => !/\s/.test(one)), 'every one must be one word')

const args = z
  .strictObject({
    name: name
      .refine((v) => slugOf(v) !== '', 'must have a letter or a digit')
      .describe('Name of the file in sources.list.d.'),
    state: z.enum(['present', 'absent']).default('present'),
    enabled: bool.optional(),
    types: words.default(['deb']).describe('Package types: `deb`, `deb-src`.'),
    uris: words.optional(),
    suites: words
      .optional()
      .describe('Suites, such as `bookworm`. A path that ends in `/` needs no components.'),
    components: words.optional(),
    architectures: words.optional(),
    languages: words.optional(),
    targets: words.optional(),
    signed_by: text
      .refine(
        (v) => v.startsWith(armorHeader) || isUrl(v) || /^\/[^\n]+$/.test(v) || /^[0-9A-Fa-f ,!]+$/.test(v),
        {
          message: 'must be an armored key, a URL, the absolute path of a keyring, or fingerprints',
        },
      )
      .optional()
      .describe(
        'Signing key: its text, a path on the host, a fingerprint, or a URL, which is downloaded to /etc/apt/keyrings ' +
          'once.',
      ),
    trusted: bool.optional().describe('Trust the repository without a valid signature.'),
    allow_insecure: bool.optional(),
    allow_weak: bool.optional(),
    allow_downgrade_to_insecure: bool.optional(),
    by_hash: bool.optional(),
    check_date: bool.optional(),
    check_valid_until: bool.optional(),
    pdiffs: bool.optional(),
    mode: mode.default('0644'),
  })
  .superRefine((value, context) => {
    if (value.state === 'absent') return
    for (const key of ['uris', 'suites'] as const)
      if (value[key] === undefined || value[key].length === 0)
        context.addIssue({ code: 'custom', message: 'is required', path: [key] })
  })

type Args = z.output<typeof args>

const keyringOf = (args: Args) => `/etc/apt/keyrings/${slugOf(args.name)}.gpg`
/** Ansible stores an armored key as it is, under this name. */
const armoredKeyringOf = (args: Args) => keyringOf(args).replace(/gpg$/, 'asc')
const downloadsKey = (args: Args) =>
  args.state === 'present' && args.signed_by !== undefined && isUrl(args.signed_by)

function sourcesOf(args: Args, keyring = keyringOf(args)): string {
  const fields = {
    Enabled: args.enabled,
    Types: args.types,
    URIs: args.uris,
    Suites: args.suites,
    Components: args.components,
    Architectures: args.architectures,
    Languages: args.languages,
    Targets: args.targets,
    Trusted: args.trusted,
    'Allow-Insecure': args.allow_insecure,
    'Allow-Weak': args.allow_weak,
    'Allow-Downgrade-To-Insecure': args.allow_downgrade_to_insecure,
    'By-Hash': args.by_hash,
    'Check-Date': args.check_date,
    'Check-Valid-Until': args.check_valid_until,
    PDiffs: args.pdiffs,
    'Signed-By': downloadsKey(args) ? keyring : args.signed_by,
  }
  return renderDeb822({ name: args.name, fields })
}

// apt determines a keyring's format from its extension, so an armored key is converted to binary.
const keyScript = shellScript(
  'fetch-apt-key',
  'apply',
  ['url', 'keyring', 'timeout', ...webVars],
  `${webGet}${dropTempFiles}umask 022
mkdir -p -- "\${keyring%/*}" || exit 1
temp=$(mktemp "\${keyring%/*}/.tsplay.XXXXXX") || exit 1
trap 'fs_drop "$temp" "$temp.bin"' EXIT
trap 'exit 143' HUP INT TERM
cmd_output=$(web_get "$temp" 2>&1) || {
  printf '%s\\n' "could not fetch $url: $(web_why "$cmd_output")" >&2
  exit 1
}
if grep -q 'BEGIN PGP PUBLIC KEY BLOCK' "$temp"; then
  awk '/^-----END/ { exit } body && /^[^=]/ { print } /^[ \\t\\r]*$/ { body = 1 }' "$temp" | tr -d '\\r' | base64 -d >"$temp.bin" || exit 1
  mv -f -- "$temp.bin" "$temp" || exit 1
fi
# An OpenPGP public key starts with one of these packet tags.
case $(od -A n -t x1 -N 1 "$temp" | tr -d ' ') in
  98 | 99 | 9a | c6) ;;
  *)
    printf '%s\\n' "$url is not an OpenPGP key" >&2
    exit 1
    ;;
esac
chmod 644 "$temp" || exit 1
mv -f -- "$temp" "$keyring"`,
)

interface State {
  readonly sources: FileProbeResult
  readonly keyring: FileProbeResult
}

/** Manages an apt repository and its signing key. */
export const deb822Repository = defineModule({
  name: 'deb822_repository',
  doc: {
    summary: 'Manage apt repositories in deb822 format',
    description:
      'Package lists are not updated: use `apt` with `update_cache: true` afterwards. `absent` also removes a ' +
      'downloaded signing key.',
    examples: [
      '- name: Add the Docker repository\n  deb822_repository:\n    name: docker\n    uris: https://download.docker.com/linux/debian\n' +
        '    suites: bookworm\n    components: stable\n    signed_by: https://download.docker.com/linux/debian/gpg',
    ],
  },
  args,
  async probe(host, args: Args): Promise<State> {
    const path = `/etc/apt/sources.list.d/${slugOf(args.name)}.sources`
    const [sources, binary, armored] = await Promise.all([
      probeFile(host, { path, follow: true, contentLimit: 1024 * 1024 }),
      probeFile(host, { path: keyringOf(args), follow: true }),
      probeFile(host, { path: armoredKeyringOf(args), follow: true }),
    ])
    const usesArmored = armored.file.kind === 'file' && sources.content?.includes(armored.path)
    return { sources, keyring: usesArmored ? armored : binary }
  },
  diff(
    args,
    { sources, keyring },
  ): Change<{ file?: TextFileChanges; key: 'fetch' | 'remove' | ''; keyring: string }> | undefined {
    const wanted = args.state === 'present' ? sourcesOf(args, keyring.path) : undefined
    const found = sources.content?.toString()
    const body = wanted && found && hasSameFields(wanted, found) ? found : wanted
    const change = planTextFile({ mode: args.mode }, sources, body)
    const keyringExists = keyring.file.kind !== 'absent'
    const key =
      downloadsKey(args) && !keyringExists
        ? 'fetch'
        : args.state === 'absent' && keyringExists
          ? 'remove'
          : ''
    if (!change && key === '') return undefined
    return {
      summary: [
        ...(key === ''
          ? []
          : [key === 'fetch' ? `fetch ${args.signed_by} to ${keyring.path}` : deletion(keyring.path)]),
        ...(change?.summary ?? []),
      ],
      differences: change?.differences ?? [],
      provides: change?.provides ?? [],
      data: { key, keyring: keyring.path, ...(change ? { file: change.data } : {}) },
    }
  },
  async apply(host, args, { data }) {
    if (data.key === 'fetch') {
      if (args.signed_by === undefined) throw new ModuleFailure('there is no key to fetch')
      const url = args.signed_by
      const values = {
        url,
        keyring: keyringOf(args),
        timeout: '20',
        ...webOptions({ url, sha256: '', headers: {} }),
      }
      const script = keyScript(values, { timeoutMs: 300_000 })
      await mustRun(host, script, `fetch the key ${args.signed_by}`)
    }
    if (data.file) await applyTextFile(host, data.file)
    if (data.key === 'remove') await applyTextFile(host, { remove: data.keyring })
    return {}
  },
  result: (args, { sources, keyring }) => ({
    repo: args.state === 'present' ? sourcesOf(args, keyring.path) : null,
    dest: sources.path,
  }),
})
