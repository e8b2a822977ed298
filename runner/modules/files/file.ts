import { z } from 'zod'
import { defineModule } from '../kit/module.js'
import { attributes, bool, path, text } from '../kit/schema.js'
import { missingOwners } from './lib/missing-owners.js'
import { directoryWritten, fileRead } from './lib/other-files.js'
import { applyPath, type PathChanges } from './lib/path-apply.js'
import { type PathState, planPath, probeFilePath } from './lib/path-plan.js'
import { fileFields } from './lib/result.js'
import { needsPolicyContext } from './lib/selinux-context.js'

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
    follow: bool.default(true).describe('Apply owner and mode to the target of a symbolic link.'),
    modification_time: z
      .enum(['now', 'preserve'])
      .optional()
      .describe('`now` updates the timestamp. Default: `now` with `touch`, otherwise `preserve`.'),
    access_time: z
      .enum(['now', 'preserve'])
      .optional()
      .describe('`now` updates the timestamp. Default: `now` with `touch`, otherwise `preserve`.'),
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    const places = [value.path, value.dest, value.name].filter((v) => v !== undefined)
    if (places.length !== 1) context.addIssue({ code: 'custom', message: 'path is required' })
    const isLink = value.state === 'link' || value.state === 'hard'
    if (isLink && value.src === undefined) issue('a link needs src', 'src')
    if (!isLink && value.src !== undefined) issue('can only be used with state: link or hard', 'src')
    if (value.recurse && value.state !== 'directory') issue('needs state: directory', 'recurse')
    if (value.recurse && needsPolicyContext(value)) issue('cannot be _default with recurse', 'recurse')
    if (value.state === 'absent' && /^\/+$/.test(places[0] ?? '')) issue('/ cannot be removed', 'path')
  })

type Args = z.output<typeof args>

const specOf = (args: Args) => ({ ...args, path: (args.path ?? args.dest ?? args.name)! })

/** Folders, links, owners and modes. */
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
  sourceOnHost: () => 'text',
  canPrefetch: true,
  probe: (host, args: Args): Promise<PathState> => probeFilePath(host, specOf(args)),
  diff: (args, state) => planPath(specOf(args), state),
  filesRead: (state) => fileRead(state),
  filesWritten: ({ data }) => directoryWritten(data),
  findMissing: (host, args) => missingOwners(host, args),
  async apply(host, args, { data }) {
    const fields = await applyPath(host, data satisfies PathChanges)
    // If only the target has changed, the result still describes the link.
    return args.state === 'link' && data.kind === 'attributes' ? {} : fields
  },
  result(args, state) {
    const isLink = args.state === 'link' || args.state === 'hard'
    const file = args.follow && !isLink ? state.followed : state.file
    return { ...fileFields(state.path, file), ...(isLink && { src: args.src }) }
  },
})
