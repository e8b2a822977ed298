import { z } from 'zod'
import { Secret } from '../../../secrets/secret.js'
import { attributes, backupArg, bool, mode, modeOrPreserve, path, text } from '../../kit/schema.js'
import { diffMask } from '../edit/diff-mask.js'
import { decryptArg } from '../lib/content.js'
import { checksumAlgorithm } from '../lib/reported-sums.js'
import { validateArg } from '../lib/validate.js'

export const args = z
  .strictObject({
    src: z
      .string()
      .min(1)
      .optional()
      .describe(
        'File or directory to copy, from the controller or, with `remote_src`, from the host. If a directory ends in a ' +
          'slash, only its contents are copied.',
      ),
    content: z
      .union([
        z.string(),
        z.instanceof(Secret),
        z.number(),
        z.record(z.string(), z.unknown()),
        z.array(z.unknown()),
      ])
      .optional()
      .describe('Content of the file, instead of `src`. Mappings and lists are written as JSON.'),
    dest: path.describe(
      'Destination path on the host. If it is a directory or ends in a slash, the file keeps its name.',
    ),
    ...attributes,
    mode: modeOrPreserve
      .optional()
      .describe('File mode, octal or symbolic. `preserve`: the mode of the source file, 0600 for `content`.'),
    directory_mode: mode
      .optional()
      .describe(
        'Mode of the directories that the task creates. In Jinja, also of existing ones below `dest`.',
      ),
    backup: backupArg,
    force: bool
      .default(true)
      .describe('Replace existing files that differ. If false, only missing files are written.'),
    follow: bool
      .default(false)
      .describe('If the destination is a symbolic link, write to its target instead of replacing the link.'),
    remote_src: bool
      .default(false)
      .describe('`src` is a path on the host. Modes and symbolic links of a directory are kept.'),
    validate: validateArg,
    decrypt: decryptArg,
    local_follow: bool
      .optional()
      .describe(
        'Copy what the symbolic links in a source directory lead to, instead of the links. Default: true, but false with ' +
          '`remote_src`.',
      ),
    checksum: text
      .refine((v) => /^[0-9a-f]{40}$/i.test(v), 'must be a SHA-1 in hex')
      .optional()
      .describe('SHA-1 that the source file must have.'),
    checksum_algorithm: checksumAlgorithm,
    diff_mask: diffMask,
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    if ((value.src === undefined) === (value.content === undefined))
      context.addIssue({ code: 'custom', message: 'set either src or content' })
    if (value.src?.includes('\0')) issue('a path cannot contain a NUL byte', 'src')
    if (value.remote_src && value.src !== undefined && !/^(\/|~\/)/.test(value.src))
      issue('with remote_src it must be an absolute path', 'src')
    if (value.content !== undefined && value.dest.endsWith('/'))
      issue('with content, dest must be a file name, not a directory', 'dest')
  })
