import { z } from 'zod'
import { creation } from '../../changes.js'
import { defineModule } from '../kit/module.js'
import { mustRun } from '../kit/outcome.js'
import { name, path } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { expandHome, findPath, printState } from './lib/fragments.js'
import { probeFile } from './lib/probe.js'
import { fileFields } from './lib/result.js'
import { Reader, readState } from './lib/state.js'

const part = name.refine((v) => !v.includes('/'), 'must not contain a slash')

const args = z.strictObject({
  state: z.enum(['file', 'directory']).default('file'),
  path: path.optional().describe('Parent directory. Default: `$TMPDIR` or /tmp.'),
  prefix: part.default('ansible.').describe('Prefix of the name.'),
  suffix: z
    .union([part, z.literal('')])
    .default('')
    .describe('Suffix of the name.'),
})

type Args = z.output<typeof args>

const script = shellScript(
  'make-tempfile',
  'apply',
  ['folder', 'prefix', 'suffix', 'state'],
  `${expandHome}${findPath}${printState}
umask 077
fs_expand "$folder"
folder=\${fs_path:-\${TMPDIR:-/tmp}}
flag=''
[ "$state" = file ] || flag=-d
tries=0
# BusyBox mktemp does not support a suffix, so generate a name, create it exclusively, and retry on a collision.
while :; do
  # shellcheck disable=SC2086 # an empty $flag must expand to no argument
  made=$(mktemp $flag -u "\${folder%/}/\${prefix}XXXXXXXX") || exit 1
  made=$made$suffix
  if [ "$state" = file ]; then
    (set -C && : >"$made") 2>/dev/null && break
  else
    mkdir -- "$made" 2>/dev/null && break
  fi
  tries=$((tries + 1))
  [ "$tries" -lt 10 ] || { printf '%s\\n' "could not create a temporary file in $folder" >&2; exit 1; }
done
printf '%s\\n' "$made"
fs_state "$made" no no`,
)

/** Creates a temporary file or directory. */
export const tempfile = defineModule({
  name: 'tempfile',
  doc: {
    summary: 'Create a temporary file or directory',
    description:
      'Only its owner can read it. Every run creates another one, and nothing removes it automatically.',
    examples: [
      '- name: Create a working directory\n  tempfile: { state: directory, suffix: .k3s }\n  register: work',
    ],
  },
  args,
  probe: async (_host, _args: Args) => undefined,
  diff: (args) => ({ summary: [creation(`a temporary ${args.state}`)], provides: ['*'], data: undefined }),
  async findMissing(host, { path }) {
    if (path === undefined) return []
    const { file } = await probeFile(host, { path, follow: true, hash: false })
    return file.kind === 'absent' ? [`file:${path}`] : []
  },
  async apply(host, args) {
    const { prefix, suffix, state } = args
    const values = { folder: args.path ?? '', prefix, suffix, state }
    const { stdout } = await mustRun(host, script(values), `create a temporary ${state}`)
    const reader = new Reader(stdout)
    const createdPath = reader.requireLine('path')
    return fileFields(createdPath, readState(reader))
  },
  result: (args) => ({ path: null, state: args.state }),
})
