import { z } from 'zod'
import { deletion, type Phrase } from '../../changes.js'
import { expandHome, findPath } from '../files/lib/fragments.js'
import { missingOwners } from '../files/lib/missing-owners.js'
import { missingParent } from '../files/lib/missing-paths.js'
import { modeAfter } from '../files/lib/mode.js'
import { type Change, defineModule, ModuleFailure } from '../kit/module.js'
import { mustRun, outputText } from '../kit/outcome.js'
import { bool, int, mode, name, owner, path, secretLine } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { withoutEffect } from '../kit/without-effect.js'
import { keyVars, makeKey, readPublic, readPublicKey, showKey } from './lib/ssh-keys.js'

const defaultSizes = { rsa: 4096, dsa: 1024, ecdsa: 256, ed25519: 256 } as const

const args = z
  .strictObject({
    path: path.describe('File of the private key. The public key gets the same name with `.pub`.'),
    state: z.enum(['present', 'absent']).default('present'),
    type: z.enum(['rsa', 'dsa', 'ecdsa', 'ed25519']).default('rsa').describe('Type of the key.'),
    size: int.optional().describe('Size of the key in bits. Default: 4096 for RSA, 256 for ECDSA.'),
    comment: name.optional().describe('Comment of the public key.'),
    passphrase: secretLine.optional().describe('Passphrase of the private key. Default: none.'),
    regenerate: z
      .enum(['never', 'fail', 'partial_idempotence', 'full_idempotence', 'always'])
      .default('partial_idempotence')
      .describe(
        'When to replace an existing key. `partial_idempotence`: if type or size differ. `full_idempotence`: also if it ' +
          'cannot be read. `fail`: never, and fail if type or size differ.',
      ),
    force: bool.default(false).describe('The same as `regenerate: always`.'),
    owner: owner.optional(),
    group: owner.optional(),
    mode: mode.optional().describe('File mode of both files.'),
    private_key_format: z.enum(['auto', 'ssh']).optional().describe('Both mean the format of OpenSSH.'),
    ...withoutEffect('backend', 'unsafe_writes'),
  })
  .superRefine((value, context) => {
    const { type, size } = value
    if (size === undefined || type === 'ed25519') return
    const isValidSize =
      type === 'rsa' ? size >= 1024 : type === 'dsa' ? size === 1024 : [256, 384, 521].includes(size)
    if (!isValidSize)
      context.addIssue({ code: 'custom', message: `is not a valid size for ${type} keys`, path: ['size'] })
  })

type Args = z.output<typeof args>

const attributesVars = ['owner', 'group', 'mode'] as const

const probeScript = shellScript(
  'probe-keypair',
  'probe',
  ['path', 'key_passphrase'],
  `${expandHome}${findPath}${readPublic}fs_expand "$path"
path=$fs_path
command -v ssh-keygen >/dev/null 2>&1 || { echo 'ssh-keygen is not installed on this host' >&2; exit 1; }
if [ -d "$path" ]; then printf '%s\\n' "$path is a directory" >&2; exit 1; fi
printf '%s\\n' "$path"
if ! fs_find "$path"; then
  if [ -e "$path.pub" ]; then echo 'public only'; else echo absent; fi
  exit 0
fi
echo there
stat -c '%a %U %u %G %g' -- "$path" || exit 1
if [ -e "$path.pub" ]; then stat -c '%a %U %u %G %g' -- "$path.pub" || exit 1; else echo; fi
ssh-keygen -l -f "$path" 2>/dev/null || echo
read_public "$path" || echo
if [ -e "$path.pub" ]; then head -n 1 "$path.pub" || exit 1; fi`,
)

const applyScript = shellScript(
  'apply-keypair',
  'apply',
  ['path', 'step', 'public', ...attributesVars, ...keyVars],
  `${makeKey}${showKey}temp=$path.tsplay
trap 'rm -f -- "$temp" "$temp.pub"' EXIT
trap 'exit 143' HUP INT TERM
rm -f -- "$temp" "$temp.pub"
case $step in
  remove)
    rm -f -- "$path" "$path.pub"
    exit
    ;;
  generate)
    make_key "$temp" || exit 1
    mv -f -- "$temp.pub" "$path.pub" && mv -f -- "$temp" "$path" || exit 1
    ;;
  public)
    printf '%s\\n' "$public" >"$temp.pub" && chmod 644 "$temp.pub" && mv -f -- "$temp.pub" "$path.pub" || exit 1
    ;;
esac
if [ -n "$owner" ]; then chown -- "$owner" "$path" "$path.pub" || exit 1; fi
if [ -n "$group" ]; then chgrp -- "$group" "$path" "$path.pub" || exit 1; fi
if [ -n "$mode" ]; then chmod -- "$mode" "$path" "$path.pub" || exit 1; fi
show_key "$path"`,
)

interface State {
  readonly path: string
  readonly kind: 'there' | 'public only' | 'absent'
  /** The mode, owner and group of both files as printed by `stat`, or '' for a missing file. */
  readonly fileStats: readonly string[]
  readonly size: number
  readonly type: string
  readonly fingerprint: string
  /** The public key derived from the private key, or '' if that cannot be read. */
  readonly derivedPublicKey: string
  readonly public: string
}

interface Changes {
  readonly path: string
  readonly step: 'generate' | 'public' | 'remove' | ''
  readonly public: string
}

/** Manages SSH key pairs. */
export const opensshKeypair = defineModule({
  name: 'openssh_keypair',
  doc: {
    summary: 'Generate SSH key pairs',
    description: 'The host needs `ssh-keygen`.',
    examples: [
      '- name: Generate a deploy key\n  openssh_keypair: { path: /opt/app/.ssh/id_ed25519, type: ed25519, comment: deploy }',
    ],
  },
  args,
  async probe(host, args: Args): Promise<State> {
    const script = probeScript({ path: args.path, key_passphrase: args.passphrase ?? '' })
    const [path = '', kind, private_ = '', public_ = '', keyInfo = '', derivedPublicKey = '', pub = ''] =
      outputText((await host.query(script)).stdout).split('\n')
    const [, size = '0', fingerprint = '', type = ''] = /^(\d+) (\S+) .*\((\S+)\)$/.exec(keyInfo) ?? []
    return {
      path,
      kind: kind as State['kind'],
      fileStats: [private_, public_],
      size: Number(size),
      type: type.toLowerCase(),
      fingerprint,
      derivedPublicKey,
      public: pub,
    }
  },
  diff: (args, state) => plan(args, state),
  async findMissing(host, args, { data }) {
    if (data.step === 'remove') return []
    return [...(await missingParent(host, data.path)), ...(await missingOwners(host, args))]
  },
  async apply(host, args, { data }) {
    const values = {
      ...data,
      ...{ owner: args.owner ?? '', group: args.group ?? '', mode: args.mode ?? '' },
      key_type: args.type,
      key_bits: args.type === 'ed25519' ? '' : `${sizeOf(args)}`,
      key_comment: args.comment ?? '',
      key_passphrase: args.passphrase ?? '',
    }
    const [keyInfo = '', key = ''] = outputText(
      (await mustRun(host, applyScript(values), `write the key pair ${args.path}`)).stdout,
    ).split('\n')
    return key === '' ? {} : fieldsOf(args, keyInfo.split(' ')[1] ?? '', key)
  },
  result: (args, state) => fieldsOf(args, state.fingerprint, state.public),
})

const sizeOf = ({ type, size }: Args) => (type === 'ed25519' ? 256 : (size ?? defaultSizes[type]))

const fieldsOf = (args: Args, fingerprint: string, key: string) => ({
  filename: args.path,
  type: args.type,
  size: sizeOf(args),
  fingerprint,
  public_key: readPublicKey(key).key,
  comment: readPublicKey(key).comment,
})

/** @throws ModuleFailure if the existing key is unsuitable and `regenerate` does not allow replacing it */
function plan(args: Args, state: State): Change<Changes> | undefined {
  const change = (phrase: Phrase, step: Changes['step'], text = ''): Change<Changes> => ({
    summary: [phrase],
    provides: step === 'remove' ? [] : [`file:${state.path}`, `file:${state.path}.pub`],
    data: { path: state.path, step, public: text },
  })
  if (args.state === 'absent')
    return state.kind === 'absent' ? undefined : change(deletion(`the key pair ${state.path}`), 'remove')
  if (state.kind !== 'there' || shouldRegenerate(args, state))
    return change(`generate the key pair ${state.path}`, 'generate')
  const current = readPublicKey(state.public)
  const comment = args.comment ?? current.comment
  const wanted = `${readPublicKey(state.derivedPublicKey).key} ${comment}`.trim()
  if (state.derivedPublicKey !== '' && wanted !== state.public.trim())
    return change(`write the public key ${state.path}.pub`, 'public', wanted)
  return state.fileStats.every((file) => hasAttributes(args, file))
    ? undefined
    : change(`set owner and mode of ${state.path}`, '')
}

function shouldRegenerate({ regenerate, force, ...args }: Args, state: State): boolean {
  if (force || regenerate === 'always') return true
  if (state.derivedPublicKey === '') {
    if (regenerate === 'full_idempotence') return true
    throw new ModuleFailure(
      `${state.path} cannot be read: it has another passphrase, or is not a private key`,
      {},
      'to replace it, set force: true',
    )
  }
  const differs = state.type !== args.type || state.size !== sizeOf({ regenerate, force, ...args })
  if (differs && regenerate === 'fail')
    throw new ModuleFailure(`${state.path} is a key of type ${state.type} with ${state.size} bits`)
  return differs && regenerate !== 'never'
}

function hasAttributes({ owner, group, mode }: Args, file: string): boolean {
  const [bits = '', user, uid, groupName, gid] = file.split(' ')
  const currentMode = bits.padStart(4, '0')
  return (
    (owner === undefined || owner === user || owner === uid) &&
    (group === undefined || group === groupName || group === gid) &&
    (mode === undefined || modeAfter(mode, currentMode, false) === currentMode)
  )
}
