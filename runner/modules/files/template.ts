import { basename } from 'node:path'
import { z } from 'zod'
import { stat as statLocal } from '../../disk.js'
import { isAnsibleTask } from '../kit/ansible-task.js'
import { type Controller, defineModule, type ResultFields } from '../kit/module.js'
import { attributes, backupArg, bool, localPath, modeOrPreserve, name, path, text } from '../kit/schema.js'
import { diffMask, withMask } from './edit/diff-mask.js'
import { encodeAs, encodingArg } from './edit/encoding.js'
import { applyFile } from './lib/apply.js'
import { attributesOf } from './lib/attributes.js'
import { type Content, contentOf } from './lib/content.js'
import { missingOwners } from './lib/missing-owners.js'
import { filePathsWritten, pathsRead } from './lib/other-files.js'
import { planFile } from './lib/plan.js'
import { maxDiffBytes, probeFile } from './lib/probe.js'
import {
  ansibleChecksum,
  checksumAlgorithm,
  reportedSums,
  withoutWriteChecksum,
} from './lib/reported-sums.js'
import { fileFields } from './lib/result.js'
import { needsPolicyContext } from './lib/selinux-context.js'
import { validateArg, validatorOf } from './lib/validate.js'
import { applyWithParents } from './tree/with-parents.js'

const delimiter = (what: string, defaultValue: string) =>
  name.optional().describe(`Jinja: text that ${what}. Default: \`${defaultValue}\`.`)

const syntax = {
  block_start_string: delimiter('begins a statement', '{%'),
  block_end_string: delimiter('ends a statement', '%}'),
  variable_start_string: delimiter('begins an expression', '{{'),
  variable_end_string: delimiter('ends an expression', '}}'),
  comment_start_string: delimiter('begins a comment', '{#'),
  comment_end_string: delimiter('ends a comment', '#}'),
  trim_blocks: bool
    .optional()
    .describe('Jinja: remove the first line break after a statement. Default: true.'),
  lstrip_blocks: bool
    .optional()
    .describe('Jinja: remove the indentation before a statement. Default: false.'),
  newline_sequence: text
    .transform((v) => v.replace('\\r', '\r').replace('\\n', '\n'))
    .refine((v) => /^(?:\r\n?|\n)$/.test(v), 'must be \\n, \\r or \\r\\n')
    .optional()
    .describe('Jinja: what the lines of the template end with in the file. Default: `\\n`.'),
}

const args = z.strictObject({
  src: localPath.describe('Template on the controller, in `templates/` of the role or next to the playbook.'),
  dest: path.describe(
    'Destination path on the host. If it is a directory or ends in a slash, the file gets the name of the template ' +
      'without `.ejs`.',
  ),
  ...attributes,
  mode: modeOrPreserve
    .optional()
    .describe('File mode, octal or symbolic. `preserve`: the mode of the template.'),
  backup: backupArg,
  force: bool
    .default(true)
    .describe('Replace existing files that differ. If false, only missing files are written.'),
  follow: bool
    .default(false)
    .describe('If the destination is a symbolic link, write to its target instead of replacing the link.'),
  validate: validateArg,
  checksum_algorithm: checksumAlgorithm,
  output_encoding: encodingArg,
  diff_mask: diffMask,
  ...syntax,
})

type Args = z.output<typeof args> & {
  /** Added by `prepare`. */
  readonly wanted?: Content
  readonly sums?: ResultFields
}

/** Renders a template to a file on the host. */
export const template = defineModule({
  name: 'template',
  doc: {
    summary: 'Render a template to a file on the host',
    description:
      'The template is rendered on the controller with the variables of the task, and written like a file of `copy`.',
    examples: [
      '- name: Configure k3s\n  template:\n    src: config.yaml.ejs\n    dest: /etc/rancher/k3s/config.yaml\n    mode: "0600"\n  notify: restart k3s',
    ],
  },
  args: args as z.ZodType<Args>,
  ansibleDefaults: ansibleChecksum,
  canPrefetch: true,
  async prepare(args: Args, controller: Controller): Promise<Args> {
    const found = controller.find('templates', args.src)
    const rendered = controller.render(found, { syntax: syntaxOf(args), src: args.src, dest: args.dest })
    const secret = controller.isSecret?.(found) ?? false
    const wanted = { ...contentOf(encodeAs(rendered, args.output_encoding)), secret }
    const sums = await reportedSums(args.checksum_algorithm, wanted)
    if (args.mode !== 'preserve') return { ...args, wanted, sums }
    const bits = (await statLocal(found)).mode & 0o7777
    return { ...args, wanted, sums, mode: bits.toString(8).padStart(4, '0') }
  },
  probe(host, args: Args) {
    const base = basename(args.src).replace(/\.ejs$/, '')
    const { size, sha256 } = args.wanted!
    const contentLimit = size <= maxDiffBytes ? maxDiffBytes : 0
    const policy = needsPolicyContext(args)
    return probeFile(host, {
      path: args.dest,
      base,
      wantedSha: sha256,
      contentLimit,
      follow: args.follow,
      policy,
    })
  },
  diff(args, state) {
    const { backup, force, follow } = args
    const validate = validatorOf(args.validate)
    const change = planFile(
      {
        attributes: attributesOf(args),
        content: args.wanted!,
        backup,
        force,
        follow,
        validate,
        parents: args.dest.endsWith('/'),
      },
      state,
    )
    return withMask(change, args.diff_mask)
  },
  filesRead: pathsRead,
  filesWritten: ({ data }) => filePathsWritten(data),
  findMissing: (host, args) => missingOwners(host, args),
  apply: async (host, args, { data }) =>
    withoutWriteChecksum(
      args,
      await (isAnsibleTask(args) ? applyWithParents(host, args, data) : applyFile(host, data)),
    ),
  result: (args, state) => ({ src: args.src, ...fileFields(state.path, state.file), ...args.sums }),
})

/** Returns the Jinja options that the task sets. */
function syntaxOf(args: Args): Record<string, string | boolean> {
  const given = {
    block_start_string: args.block_start_string,
    block_end_string: args.block_end_string,
    variable_start_string: args.variable_start_string,
    variable_end_string: args.variable_end_string,
    comment_start_string: args.comment_start_string,
    comment_end_string: args.comment_end_string,
    trim_blocks: args.trim_blocks,
    lstrip_blocks: args.lstrip_blocks,
    newline_sequence: args.newline_sequence,
  }
  return Object.fromEntries(
    Object.entries(given).flatMap(([key, value]) => (value === undefined ? [] : [[key, value]])),
  )
}
