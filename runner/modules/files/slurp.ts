import { z } from 'zod'
import { defineModule } from '../kit/module.js'
import { path } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { expandHome, findPath } from './lib/fragments.js'

const args = z
  .strictObject({
    src: path.optional().describe('Path of the file.'),
    path: path.optional().describe('Alias of `src`.'),
  })
  .refine((v) => (v.src === undefined) !== (v.path === undefined), 'src is required')

type Args = z.output<typeof args>

const limit = 4 * 1024 * 1024

const script = shellScript(
  'slurp',
  'probe',
  ['path', 'limit'],
  `${expandHome}${findPath}
fs_expand "$path"
fs_find "$fs_path" || { printf '%s\\n' "no such file: $fs_path" >&2; exit 1; }
[ -f "$fs_path" ] || { printf '%s\\n' "not a file: $fs_path" >&2; exit 1; }
size=$(stat -L -c %s -- "$fs_path") || exit 1
[ "$size" -le "$limit" ] || { printf '%s\\n' "$size bytes are more than slurp reads ($limit)" >&2; exit 1; }
cat <"$fs_path"`,
)

/** Reads a file from the host. */
export const slurp = defineModule({
  name: 'slurp',
  doc: {
    summary: 'Read a file from the host into a variable',
    description:
      'Returns `content` in base64, as Ansible does, and `text` if the file is UTF-8. The limit is 4 MiB.',
    examples: [
      '- name: Read the token\n  slurp: { src: /var/lib/rancher/k3s/server/node-token }\n  register: token\n  no_log: true',
    ],
  },
  args,
  canPrefetch: true,
  async probe(host, args: Args) {
    const { stdout } = await host.query(script({ path: (args.src ?? args.path)!, limit: `${limit}` }))
    return stdout
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result(args, content) {
    const text = content.toString('utf8')
    const readable = Buffer.from(text, 'utf8').equals(content) ? { text } : {}
    return {
      content: content.toString('base64'),
      encoding: 'base64',
      source: args.src ?? args.path,
      ...readable,
    }
  },
})
