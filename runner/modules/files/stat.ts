import { posix } from 'node:path'
import { z } from 'zod'
import { isAnsibleTask } from '../kit/ansible-task.js'
import { defineModule, ModuleFailure, type ProbeHost, type ResultFields } from '../kit/module.js'
import { outputText } from '../kit/outcome.js'
import { bool, path } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { type Algorithm, probeChecksum, sumLengths } from './lib/checksum.js'
import { flagsOf } from './lib/flags.js'
import { expandHome } from './lib/fragments.js'
import { probeFile } from './lib/probe.js'
import type { FileState } from './lib/state.js'
import { exactTimes, fractionsFormat } from './path/fractions.js'

const args = z.strictObject({
  path: path.describe('Path of the file.'),
  follow: bool.default(false).describe('Return the attributes of the target of a symbolic link.'),
  get_checksum: z
    .union([bool, z.literal('if readable')])
    .default(false)
    .describe('Return the checksum of a regular file. `if readable`: only if the user may read it.'),
  checksum_algorithm: z
    .enum(Object.keys(sumLengths) as Algorithm[])
    .default('sha256')
    .describe('Checksum algorithm. The host needs its program, such as `md5sum`.'),
  get_mime: bool
    .default(false)
    .describe('Return `mimetype` and `charset`; `unknown` if the host lacks the program `file`.'),
  get_attributes: bool
    .default(false)
    .refine((v) => !v, 'is not supported')
    .describe('Must be false: tsplay does not read attributes of chattr.'),
})

type Args = z.output<typeof args>

const mimeScript = shellScript(
  'probe-mime-type',
  'probe',
  ['path'],
  `${expandHome}fs_expand "$path"
if command -v file >/dev/null 2>&1; then file -b --mime-type --mime-encoding -- "$fs_path"; fi`,
)

const fractionsScript = shellScript(
  'probe-exact-times',
  'probe',
  ['path', 'follow'],
  `${expandHome}fs_expand "$path"
stat \${follow:+-L} -c '${fractionsFormat}' -- "$fs_path" 2>/dev/null || :`,
)

// Prints the access to a link's target, and its path.
const realPathScript = shellScript(
  'probe-real-path',
  'probe',
  ['path'],
  `for bit in r w x; do if test "-$bit" "$path"; then printf %s "$bit"; fi; done
echo
readlink -f -- "$path" || :`,
)

function linkFields(printed: string): ResultFields {
  const [access = '', ...path] = printed.split('\n')
  const [readable, writeable, executable] = [...'rwx'].map((bit) => access.includes(bit))
  return { readable, writeable, executable, ...(path.length > 0 && { lnk_source: path.join('\n') }) }
}

async function mimeOf(host: ProbeHost, path: string): Promise<ResultFields> {
  const printed = outputText((await host.query(mimeScript({ path }))).stdout)
  const [, mimetype = 'unknown', charset = 'unknown'] = /^(\S+); charset=(\S+)$/.exec(printed) ?? []
  return { mimetype, charset }
}

/** Returns the attributes of a path. */
export const stat = defineModule({
  name: 'stat',
  doc: {
    summary: 'Get the attributes of a file or directory',
    description:
      'The task fails if permissions hide the path; it does not return `exists: false`. In playbooks with Jinja, the ' +
      'defaults are Ansible’s: `get_checksum: true` and `sha1`.',
    examples: [
      '- name: Check whether k3s is installed\n  stat: { path: /usr/local/bin/k3s, get_checksum: true }\n  register: binary',
    ],
  },
  args,
  ansibleDefaults: { get_checksum: 'if readable', checksum_algorithm: 'sha1' },
  aliases: {
    dest: 'path',
    name: 'path',
    checksum: 'checksum_algorithm',
    checksum_algo: 'checksum_algorithm',
    mime: 'get_mime',
    mime_type: 'get_mime',
    'mime-type': 'get_mime',
    attr: 'get_attributes',
    attributes: 'get_attributes',
  },
  canPrefetch: true,
  async probe(host, args: Args) {
    const { path, get_checksum, checksum_algorithm: algorithm } = args
    const slash = isAnsibleTask(args) && /.\/$/.test(path) ? '/' : ''
    const follow = args.follow || slash !== ''
    const ifReadable = get_checksum === 'if readable'
    const usesProbeHash = algorithm === 'sha256' && !ifReadable
    const [fractions, probed, otherChecksum, mime] = await Promise.all([
      isAnsibleTask(args) && host.query(fractionsScript({ path, follow: follow ? 'yes' : '' })),
      probeFile(host, { path, follow, hash: get_checksum && usesProbeHash }),
      get_checksum && !usesProbeHash ? probeChecksum(host, { path, follow, ifReadable }, algorithm) : '',
      args.get_mime ? mimeOf(host, path) : {},
    ])
    if (slash && !['directory', 'absent', 'link'].includes(probed.file.kind))
      throw new ModuleFailure(`not a directory: ${path}`)
    const realPath =
      probed.file.kind === 'link' && !follow && (await host.query(realPathScript({ path: probed.path })))
    const link = realPath ? linkFields(outputText(realPath.stdout)) : {}
    return {
      ...probed,
      path: probed.path + slash,
      follow,
      more: { ...mime, ...link, ...(fractions && exactTimes(probed.file, outputText(fractions.stdout))) },
      checksum: otherChecksum || undefined,
      user: host.user,
    }
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  // With `follow`, a path that is still reported as a link is a dangling symlink.
  result: (_args, { path, follow, file, checksum, user, more }) => ({
    stat:
      file.kind === 'absent' || (follow && file.kind === 'link')
        ? { exists: false }
        : { ...fieldsOf(path, file, checksum, user), ...more },
  }),
})

function fieldsOf(path: string, file: FileState, otherChecksum: string | undefined, user: string) {
  const bits = Number.parseInt(file.mode, 8)
  const { mode, size, uid, gid, mtime, atime, ctime, nlink, inode, sha256, target, kind } = file
  const checksum = otherChecksum ?? sha256
  // Access is estimated from the mode, without looking up the user's groups. Root can read and write everything.
  const hasPermission = (bit: number) =>
    user === 'root' || (bits & (file.owner === user ? bit << 6 : bit | (bit << 3))) !== 0
  return {
    exists: true,
    path,
    mode,
    size,
    uid,
    gid,
    pw_name: file.owner,
    gr_name: file.group,
    mtime,
    atime,
    ctime,
    nlink,
    inode,
    dev: file.device,
    ...flagsOf(kind, bits),
    executable: (bits & 0o111) !== 0 && hasPermission(1),
    readable: hasPermission(4),
    writeable: hasPermission(2),
    ...(checksum === undefined ? {} : { checksum }),
    ...(target === undefined
      ? {}
      : { lnk_target: target, lnk_source: posix.resolve(posix.dirname(path), target) }),
  }
}
