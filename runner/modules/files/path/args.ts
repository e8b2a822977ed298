import { z } from 'zod'
import { isAnsibleTask } from '../../kit/ansible-task.js'
import { attributes, bool, path, text } from '../../kit/schema.js'
import { needsPolicyContext } from '../lib/selinux-context.js'
import type { PathSpec } from './probe.js'
import { isDate, localTime } from './times.js'

const time = (format: string) =>
  text
    .optional()
    .describe(
      `\`now\`, \`preserve\`, or a date of the host’s time zone in \`${format}\`. Default: \`now\` with \`touch\`, otherwise \`preserve\`.`,
    )
const timeFormat = text.default('%Y%m%d%H%M.%S').describe('Format of the date, as for `strptime`.')

/** The arguments of the module `file`. */
export const fileArgs = z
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

export type FileArgs = z.output<typeof fileArgs>

const pathOf = (args: FileArgs): string => (args.path ?? args.dest ?? args.name)!

export const hasTrailingSlash = (args: FileArgs): boolean => pathOf(args).endsWith('/')

/** Whether the task acts on the target of a symlink. In Ansible, a trailing slash names the target even with `follow: false`. */
export const followsLink = (args: FileArgs): boolean =>
  args.follow !== false || (isAnsibleTask(args) && hasTrailingSlash(args))

const dateOf = (given: string | undefined, format: string) =>
  isDate(given) ? localTime(given, format) : given

export const specOf = (args: FileArgs): PathSpec => ({
  ...args,
  path: pathOf(args),
  follow: followsLink(args),
  followsBelow: args.follow === true,
  access_time: dateOf(args.access_time, args.access_time_format),
  modification_time: dateOf(args.modification_time, args.modification_time_format),
})
