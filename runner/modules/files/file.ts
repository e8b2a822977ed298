import { z } from 'zod'
import type { Difference } from '../../events.js'
import { isAnsibleTask } from '../kit/ansible-task.js'
import { defineModule } from '../kit/module.js'
import { attributes, bool, path, text } from '../kit/schema.js'
import { missingOwners } from './lib/missing-owners.js'
import { directoryPathsWritten, pathsRead } from './lib/other-files.js'
import { applyPath, type PathChanges } from './lib/path-apply.js'
import { fileFields } from './lib/result.js'
import { needsPolicyContext } from './lib/selinux-context.js'
import { planPath } from './path/plan.js'
import { type PathSpec, type PathState, probeFilePath } from './path/probe.js'
import { isDate, localTime } from './path/times.js'

const time = (format: string) =>
  text
    .optional()
    .describe(
      `\`now\`, \`preserve\`, or a date of the host’s time zone in \`${format}\`. Default: \`now\` with \`touch\`, otherwise \`preserve\`.`,
    )
const timeFormat = text.default('%Y%m%d%H%M.%S').describe('Format of the date, as for `strptime`.')

const args = z
  .strictObject({
    path: path.optional().describe('Path of the file, directory or link.'),
    dest: path.optional().describe('Alias of `path`.'),
    name: path.optional().describe('Alias of `path`.'),
    state: z
      .enum(['file', 'directory', 'touch', 'link', 'hard', 'absent'])
      .optional()
      .describe(
        'Desired type. `touch` creates an empty file or updates its timestamps. Default: keep the type, and set only ' +
          'attributes.',
      ),
    ...attributes,
    src: text
      .optional()
      .describe(
        'Target of the link. A relative path of a symbolic link starts in the directory of the link.',
      ),
    recurse: bool.default(false).describe('Also set owner, group and mode of everything in the directory.'),
    force: bool
      .default(false)
      .describe(
        'Create a symbolic link even if its target does not exist, and replace an existing file or empty directory with ' +
          'a link.',
      ),
    follow: bool
      .optional()
      .describe(
        'Apply owner and mode to the target of a symbolic link. Default: true for `path` itself. For the links ' +
          'that `recurse` finds, it is true only in Jinja.',
      ),
    modification_time: time('modification_time_format'),
    modification_time_format: timeFormat,
    access_time: time('access_time_format'),
    access_time_format: timeFormat,
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    const givenPaths = [value.path, value.dest, value.name].filter((v) => v !== undefined)
    if (givenPaths.length !== 1) context.addIssue({ code: 'custom', message: 'path is required' })
    const isLink = value.state === 'link' || value.state === 'hard'
    if (!isLink && value.state !== undefined && value.src !== undefined)
      issue('can only be used with state: link or hard', 'src')
    if (value.recurse && (value.state ?? 'directory') !== 'directory')
      issue('needs state: directory', 'recurse')
    for (const name of ['access_time', 'modification_time'] as const) {
      const format = value[`${name}_format`]
      if (isDate(value[name]) && !localTime(value[name], format))
        issue(`must be now, preserve, or a date in the format ${format}`, name)
    }
    if (value.recurse && needsPolicyContext(value)) issue('cannot be _default with recurse', 'recurse')
    if (value.state === 'absent' && /^\/+$/.test(givenPaths[0] ?? '')) issue('/ cannot be removed', 'path')
  })

type Args = z.output<typeof args>

const dateOf = (given: string | undefined, format: string) =>
  isDate(given) ? localTime(given, format) : given

/** To Ansible, a trailing slash names the target of a link. */
const follows = (args: Args): boolean =>
  args.follow !== false || (isAnsibleTask(args) && (args.path ?? args.dest ?? args.name)!.endsWith('/'))

const specOf = (args: Args): PathSpec => ({
  ...args,
  path: (args.path ?? args.dest ?? args.name)!,
  follow: follows(args),
  followsBelow: args.follow === true,
  access_time: dateOf(args.access_time, args.access_time_format),
  modification_time: dateOf(args.modification_time, args.modification_time_format),
})

/** Whether the result describes a symlink instead of its target, as Ansible's does for all states but `directory` and `file`. */
const describesLink = (args: Args, { file }: PathState): boolean =>
  isAnsibleTask(args) &&
  file.kind === 'link' &&
  args.state !== 'directory' &&
  args.state !== 'file' &&
  !args.recurse &&
  !specOf(args).path.endsWith('/')

/** Manages directories, links, ownership and modes. */
export const file = defineModule({
  name: 'file',
  doc: {
    summary: 'Create directories and links, set attributes, or remove files',
    examples: [
      '- name: Create the data directory\n  file: { path: /var/lib/rancher, state: directory, mode: "0755" }',
      '- name: Link kubectl to k3s\n  file: { src: /usr/local/bin/k3s, path: /usr/local/bin/kubectl, state: link }',
      '- name: Remove the old configuration\n  file: { path: /etc/rancher/old.yaml, state: absent }',
    ],
  },
  args,
  ansibleDefaults: { follow: true },
  sourceOnHost: ({ state }) => (state === 'hard' ? 'path' : 'text'),
  canPrefetch: true,
  probe: (host, args: Args): Promise<PathState> => probeFilePath(host, specOf(args)),
  diff(args, state) {
    const change = planPath(specOf(args), state)
    // If only the target changes, the result still describes the link.
    const keepsResult =
      args.state === 'link'
        ? change?.data.kind === 'attributes'
        : describesLink(args, state) && args.follow && args.state !== 'hard' && args.state !== 'absent'
    return change && { ...change, data: { ...change.data, keepsResult } }
  },
  filesRead: (state) => pathsRead(state),
  filesWritten: ({ data }) => directoryPathsWritten(data),
  findMissing: (host, args) => missingOwners(host, args),
  async apply(host, _args, { data }) {
    const fields = await applyPath(host, data satisfies PathChanges)
    return data.keepsResult ? {} : fields
  },
  result(args, state) {
    const isLink = args.state === 'link' || args.state === 'hard'
    const file = follows(args) && !isLink && !describesLink(args, state) ? state.followed : state.file
    // To Ansible, a dangling link does not exist, and neither does a file with a trailing slash.
    const { kind } = state.followed
    const isUnseen = kind === 'link' || (kind !== 'directory' && specOf(args).path.endsWith('/'))
    if (args.state === 'absent' && isAnsibleTask(args) && isUnseen)
      return { path: state.path, state: 'absent' }
    return { ...fileFields(state.path, file), ...(isLink && { src: args.src }) }
  },
  ansibleDiff: (differences, { path }) => ({
    before: { path, ...propertiesOf(differences, 'before') },
    after: { path, ...propertiesOf(differences, 'after') },
  }),
})

/** Parses diff lines such as `mode 0644` and `link to a` into fields. */
function propertiesOf(differences: readonly Difference[], side: 'before' | 'after'): Record<string, string> {
  const lines = differences.map((each) => each[side].replace(/^(?:hard )?link to /, 'src ')).join('')
  return Object.fromEntries([...lines.matchAll(/^(\w+) (.*)$/gm)].map(([, name, value]) => [name, value]))
}
