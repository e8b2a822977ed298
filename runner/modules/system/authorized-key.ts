import { hash } from 'node:crypto'
import { z } from 'zod'
import { creation } from '../../changes.js'
import { areSameLines, splitLines, withLf } from '../files/edit/lines.js'
import { redactUrl, webOptions } from '../files/lib/download.js'
import { findPath } from '../files/lib/fragments.js'
import { inheritAttributes, replaceFile } from '../files/lib/replace-file.js'
import { Reader } from '../files/lib/state.js'
import { dropTempFiles, reportDiskFull } from '../files/lib/temp-files.js'
import { decodeText, encodeText } from '../files/lib/text-bytes.js'
import { readUrl } from '../files/lib/web-get.js'
import { isAnsibleTask } from '../kit/ansible-task.js'
import { type Change, ModuleFailure, type ProbeHost } from '../kit/module.js'
import { mustRun } from '../kit/outcome.js'
import { bool, name, owner, path, text } from '../kit/schema.js'
import { shellScript, yesNo } from '../kit/script.js'
import { editsSharedFile } from '../kit/shared-file.js'
import { keyId, mergeKeys } from './lib/authorized-keys.js'

const isUrl = (key: string): boolean => /^https?:\/\/\S+\n?$/.test(key)

const keyLines = (text: string): string[] => text.split('\n').filter((line) => !/^\s*(?:#|$)/.test(line))

const areKeys = (text: string): boolean => keyLines(text).length > 0 && keyLines(text).every(keyId)

const args = z
  .strictObject({
    user: owner.describe('User whose authorized_keys file is changed.'),
    key: text.describe('Public keys, one per line, or a URL from which the host fetches them.'),
    validate_certs: bool.default(true).describe('With a URL: verify the TLS certificate of the server.'),
    state: z.enum(['present', 'absent']).default('present'),
    exclusive: bool.default(false).describe('Remove all other keys, and comments.'),
    key_options: name
      .optional()
      .describe(
        'Options of the keys, such as `from="10.0.0.0/24"`. Default: those in `key`. Without any, only a task in Jinja removes existing options.',
      ),
    comment: z
      .string()
      .regex(/^[^\0\n\r]*$/)
      .optional()
      .describe('Comment that replaces the one of the key.'),
    path: path.optional().describe('Path of the file. Default: `~/.ssh/authorized_keys` of the user.'),
    manage_dir: bool
      .default(true)
      .describe(
        'Create the directory, and give it to the user with mode 0700 when the file is written. An existing directory of `path` changes only in Jinja.',
      ),
  })
  .superRefine(({ key }, context) => {
    if (!isUrl(key) && !keyLines(key).every(keyId))
      context.addIssue({ code: 'custom', message: 'is not a public key of OpenSSH', path: ['key'] })
  })

type Args = z.output<typeof args>

const findKeyFile = `LC_ALL=C
export LC_ALL
if command -v getent >/dev/null 2>&1; then
  entry=$(getent passwd -- "$user") || [ $? -eq 2 ] || exit 1
else
  entry=$(awk -F: -v name="$user" '$1 == name' /etc/passwd) || exit 1
fi
home=$(printf '%s\\n' "$entry" | cut -d: -f6)
# shellcheck disable=SC2034 # used only by the apply script
ids=$(printf '%s\\n' "$entry" | cut -d: -f3,4)
# shellcheck disable=SC2088 # matches a literal tilde
case $path in
  '') file=$home/.ssh/authorized_keys ;;
  "~/"*) file=$home/\${path#??} ;;
  *) file=$path ;;
esac
dir=\${file%/*}
refuse() {
  printf '%s\\n' "$1" >&2
  exit 1
}
`

const probeScript = shellScript(
  'probe-authorized-keys',
  'probe',
  ['user', 'path'],
  `${findKeyFile}${findPath}[ -n "$entry" ] || { echo nobody; exit 0; }
# Do not follow symlinks, because the user controls these paths and the task may run as root.
if [ -L "$file" ] || [ -L "$dir" ]; then refuse "a link is not followed: $file"; fi
fs_find "$file" || { printf 'absent\\n%s\\n' "$file"; exit 0; }
[ -f "$file" ] || refuse "not a file: $file"
printf 'there\\n%s\\n' "$file"
stat -c '%a %u:%g' -- "$file" || exit 1
cat -- "$file"`,
)

// The user owns the directory and could swap its entries, so the script changes into it once and follows no symlinks.
const applyScript = shellScript(
  'write-authorized-keys',
  'apply',
  ['user', 'path', 'content', 'make', 'own', 'expect'],
  `${findKeyFile}${dropTempFiles}${reportDiskFull}${inheritAttributes}${replaceFile}[ -n "$entry" ] || refuse "no user $user"
umask 077
if [ ! -d "$dir" ]; then
  [ "$make" = yes ] || refuse "no such directory: $dir"
  mkdir -- "$dir" || exit 1
  chown -h -- "$ids" "$dir" 2>/dev/null || [ "$(id -u)" != 0 ] || exit 1
fi
[ ! -L "$dir" ] || refuse "a link is not followed: $dir"
CDPATH='' cd -P -- "$dir" || exit 1
if [ "$own" = yes ]; then
  [ "$(stat -c %d:%i .)" = "$(stat -c %d:%i -- "$dir")" ] || refuse "a link is not followed: $dir"
  { chown -- "$ids" . && chmod -- 00700 .; } || [ "$(id -u)" != 0 ] || exit 1
fi
base=\${file##*/}
[ ! -L "$base" ] || refuse "a link is not followed: $file"
temp=$(mktemp ./.tsplay.XXXXXX) || exit 1
trap 'fs_drop "$temp"' EXIT
trap 'exit 143' HUP INT TERM
printf '%s' "$content" >"$temp" || fs_unwritten "$temp" "$dir"
sync -d "$temp" 2>/dev/null || :
chown -h -- "$ids" "$temp" 2>/dev/null || [ "$(id -u)" != 0 ] || exit 1
fs_inherit "./$base" "$temp" && chmod -- 600 "$temp" || exit 1
fs_take "$temp" "./$base" "$expect" no || exit $?`,
)

interface State {
  /** The requested keys. */
  readonly key: string
  readonly file: string
  /** The lines of the file, or undefined if the user does not exist. */
  readonly lines: readonly string[] | undefined
  /** The SHA-256 of the file, or `absent`. */
  readonly sum: string
}

interface Changes {
  readonly body: string
  /** The SHA-256 of the file that `body` was derived from. */
  readonly sum: string
}

/** Manages a user's authorized SSH keys. */
export const authorizedKey = editsSharedFile({
  name: 'authorized_key',
  doc: {
    summary: 'Manage SSH authorized keys',
    description:
      'Keys are identified by type and key data. Options and comment of an existing key are updated.',
    examples: [
      '- name: Authorize the operators\n  authorized_key: { user: debian, key: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0 ops" }',
    ],
  },
  args,
  canPrefetch: true,
  async probe(host, args: Args): Promise<State> {
    if (keyLines(args.key).length === 0 && !isAnsibleTask(args))
      throw new ModuleFailure("argument 'key' has no public key")
    const [{ stdout }, key] = await Promise.all([
      host.query(probeScript({ user: args.user, path: args.path ?? '' })),
      keysOf(host, args),
    ])
    const reader = new Reader(stdout)
    const head = reader.requireLine('state of the file')
    if (head === 'nobody') return { key, file: '', lines: undefined, sum: '' }
    const file = reader.requireLine('path')
    if (head === 'absent') return { key, file, lines: [], sum: 'absent' }
    reader.requireLine('mode')
    const bytes = reader.rest()
    const { lines } = splitLines(decodeText(bytes))
    return { key, file, lines, sum: hash('sha256', bytes) }
  },
  diff(args, { key, file, lines, sum }): Change<Changes> | undefined {
    if (lines === undefined)
      return args.state === 'absent'
        ? undefined
        : {
            summary: [creation(`a key of ${args.user}`, 'add')],
            requires: [`user:${args.user}`],
            data: { body: '', sum },
          }
    const after = mergeKeys({ ...args, key }, lines)
    if (areSameLines(after, lines)) return undefined
    return {
      summary: [`change ${file}`],
      differences: [{ subject: file, before: withLf(lines), after: withLf(after) }],
      provides: [`file:${file}`],
      data: { body: withLf(after), sum },
    }
  },
  async apply(host, args, { data, requires }) {
    if (requires?.length) throw new ModuleFailure(`the user ${args.user} does not exist`)
    const make = args.manage_dir ? 'yes' : 'no'
    const { user, path = '' } = args
    // In JavaScript, an existing directory of `path` stays as it is, because users may share it.
    const own = yesNo(args.manage_dir && (path === '' || isAnsibleTask(args)))
    const content = encodeText(data.body)
    await mustRun(
      host,
      applyScript({ user, path, content, make, own, expect: data.sum }),
      `write the keys of ${args.user}`,
    )
    return {}
  },
  result: (args, { file }) => ({ user: args.user, keyfile: file, state: args.state }),
})

/**
 * Returns the requested keys, downloading them if `key` is a URL.
 * @throws ModuleFailure if the download is not a list of keys, because `exclusive` would then lock the user out
 */
async function keysOf(host: ProbeHost, { key, validate_certs: validateCerts }: Args): Promise<string> {
  if (!isUrl(key)) return key
  const url = key.trim()
  const web = webOptions({ url, sha256: '', headers: {}, validateCerts })
  const { stdout } = await host.query(readUrl({ url, timeout: '10', ...web }))
  const keys = stdout.toString('utf8').replaceAll('\r', '')
  if (areKeys(keys)) return keys
  throw new ModuleFailure(`${redactUrl(url)} did not answer with public keys of OpenSSH`)
}
