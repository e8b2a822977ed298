import { join } from 'node:path'
import { z } from 'zod'
import { markInput, readdirSync, statSync } from '../../disk.js'
import { singleDiff } from '../kit/ansible-result.js'
import { patternOf } from '../kit/expressions.js'
import { ifRemote } from '../kit/host-paths.js'
import {
  type Change,
  type Controller,
  defineModule,
  ModuleFailure,
  type ProbeHost,
  type ResultFields,
} from '../kit/module.js'
import { attributes, backupArg, bool, path, text } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { checkRegExp } from './edit/edit.js'
import { applyFile } from './lib/apply.js'
import { attributesOf, onlyMode } from './lib/attributes.js'
import { type Content, contentOf, decryptArg, withDecryption } from './lib/content.js'
import { expandHome, findPath } from './lib/fragments.js'
import { missingOwners } from './lib/missing-owners.js'
import { type FileChanges, planFile } from './lib/plan.js'
import { type FileProbeResult, maxDiffBytes, probeFile } from './lib/probe.js'
import {
  ansibleChecksum,
  checksumAlgorithm,
  reportedSums,
  withoutWriteChecksum,
} from './lib/reported-sums.js'
import { fileFields } from './lib/result.js'
import { needsPolicyContext } from './lib/selinux-context.js'
import { Reader } from './lib/state.js'
import { validateArg, validatorOf } from './lib/validate.js'

const args = z
  .strictObject({
    src: text.describe('Directory that contains the fragments.'),
    dest: path.describe('File to create from the fragments.'),
    delimiter: text.optional().describe('Text to insert between fragments; `\\n` is a newline.'),
    regexp: text.optional().describe('Use only fragments whose file name matches this regular expression.'),
    ignore_hidden: bool.default(false).describe('Ignore fragments whose names begin with a dot.'),
    remote_src: bool
      .default(true)
      .describe(
        'Whether `src` is a directory on the host. Set to `false` for a directory on the controller.',
      ),
    backup: backupArg,
    validate: validateArg,
    ...attributes,
    decrypt: decryptArg,
    checksum_algorithm: checksumAlgorithm,
  })
  .superRefine((value, context) => {
    checkRegExp(value.regexp, 'regexp', context)
    if (value.remote_src && !/^(\/|~\/)/.test(value.src))
      context.addIssue({ code: 'custom', message: 'must be an absolute path of the host', path: ['src'] })
  })

interface Fragment {
  readonly name: string
  readonly content: Buffer
  readonly secret?: boolean
}

type Args = z.output<typeof args> & {
  /** Added by `prepare` if `src` is a directory on the controller. */
  readonly pieces?: readonly Fragment[]
}

interface State {
  readonly probed: FileProbeResult
  readonly sums: ResultFields
  /** The fragments, or undefined if the directory does not exist. */
  readonly pieces: readonly Fragment[] | undefined
}

/** The maximum total size, in bytes, of the fragments that the probe fetches. */
const limit = 1024 * 1024

const script = shellScript(
  'probe-pieces',
  'probe',
  ['src', 'limit'],
  `${expandHome}${findPath}
fs_expand "$src"
fs_find "$fs_path" || { echo absent; exit 0; }
[ -d "$fs_path" ] || { printf '%s\\n' "not a directory: $fs_path" >&2; exit 1; }
CDPATH='' cd -- "$fs_path" || exit 1
ls -A . >/dev/null || exit 1
echo there
total=0
for piece in * .[!.]* ..?*; do
  [ -f "$piece" ] || continue
  case $piece in *'
'*) continue ;; esac
  size=$(stat -L -c %s -- "$piece") || exit 1
  total=$((total + size))
  [ "$total" -le "$limit" ] || { printf '%s\\n' "the fragments are larger than $limit bytes" >&2; exit 1; }
  printf '%s\\n%s\\n' "$size" "$piece"
  cat -- "./$piece" || exit 1
done`,
)

/** Assembles a file from fragments. */
export const assemble = defineModule({
  name: 'assemble',
  doc: {
    summary: 'Assemble a file from fragments in a directory',
    description:
      'Fragments are joined in the order of their names. A newline is added after a fragment that lacks one.',
    examples: [
      '- name: Assemble the authorized keys\n  assemble: { src: /etc/keys.d, dest: /etc/keys, mode: "0644" }',
    ],
  },
  args: args as z.ZodType<Args>,
  sourceOnHost: ({ remote_src = true }) => ifRemote(remote_src),
  canPrefetch: true,
  ansibleDiff: singleDiff,
  prepare: (args, controller) => prepare(args, withDecryption(controller, args)),
  ansibleDefaults: ansibleChecksum,
  async probe(host, args: Args): Promise<State> {
    const [probed, fragments] = await Promise.all([
      probeFile(host, { path: args.dest, contentLimit: maxDiffBytes, policy: needsPolicyContext(args) }),
      args.pieces ?? probeFragments(host, args.src),
    ])
    const sums = await reportedSums(args.checksum_algorithm, joinFragments(args, fragments ?? []))
    return { probed, pieces: fragments, sums }
  },
  diff(args, { probed, pieces }): Change<FileChanges> | undefined {
    const { backup } = args
    const content = joinFragments(args, pieces ?? [])
    const validate = validatorOf(args.validate)
    const change = planFile({ attributes: attributesOf(args), content, backup, validate }, probed)
    if (pieces) return change
    const missing = [`file:${args.src}`]
    return change
      ? { ...change, requires: [...(change.requires ?? []), ...missing] }
      : {
          summary: [`assemble ${probed.path}`],
          requires: missing,
          data: {
            kind: 'attributes',
            path: probed.path,
            set: onlyMode(''),
            follow: false,
          },
        }
  },
  findMissing: (host, args) => missingOwners(host, args),
  async apply(host, args, { data, requires }) {
    if (requires?.includes(`file:${args.src}`)) throw new ModuleFailure(`${args.src} does not exist`)
    return withoutWriteChecksum(args, await applyFile(host, data))
  },
  result: (args, { probed, sums }) => ({
    src: args.src,
    ...fileFields(probed.path, probed.file),
    ...sums,
  }),
})

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder)
  } catch {
    throw new ModuleFailure(`${folder} is not a directory`)
  }
}

/** Reads synchronously, so that the probe is sent together with those of other tasks. */
async function prepare(args: Args, controller: Controller): Promise<Args> {
  if (args.remote_src) return args
  const folder = controller.find('files', args.src)
  const names = namesIn(folder)
  const fragments: Fragment[] = []
  markInput(folder)
  for (const name of names) {
    const path = join(folder, name)
    if (!statSync(path).isFile()) continue
    markInput(path)
    fragments.push({
      name,
      content: await controller.readFile(path),
      secret: controller.isSecret?.(path) ?? false,
    })
  }
  return { ...args, pieces: fragments }
}

async function probeFragments(host: ProbeHost, src: string): Promise<Fragment[] | undefined> {
  const reader = new Reader((await host.query(script({ src, limit: `${limit}` }))).stdout)
  if (reader.requireLine('state of the folder') === 'absent') return undefined
  const fragments: Fragment[] = []
  for (let size = reader.line(); size !== undefined; size = reader.line()) {
    const name = reader.requireLine('name of a piece')
    fragments.push({ name, content: reader.take(Number(size)) })
  }
  return fragments
}

function joinFragments(args: Args, all: readonly Fragment[]): Content {
  const { regexp, ignore_hidden, delimiter } = args
  const pattern = regexp === undefined ? undefined : patternOf(args, regexp)
  const fragments = all
    .filter(({ name }) => (!pattern || pattern.first(name)) && !(ignore_hidden && name.startsWith('.')))
    .sort((a, b) => Buffer.compare(Buffer.from(a.name), Buffer.from(b.name)))
  const separator = delimiter?.replaceAll('\\n', '\n') ?? ''
  const parts: Buffer[] = []
  for (const { content } of fragments) {
    const last = parts.at(-1)
    if (last !== undefined) {
      if (last.length > 0 && last.at(-1) !== 10) parts.push(Buffer.from('\n'))
      if (separator !== '') parts.push(Buffer.from(separator.endsWith('\n') ? separator : `${separator}\n`))
    }
    parts.push(content)
  }
  return { ...contentOf(Buffer.concat(parts)), secret: fragments.some(({ secret }) => secret) }
}
