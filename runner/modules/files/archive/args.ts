import { z } from 'zod'
import { guardArgs } from '../../commands/creates-removes.js'
import { bool, mode, owner, path, text, textList } from '../../kit/schema.js'
import { withoutEffect } from '../../kit/without-effect.js'
import { decryptArg } from '../lib/content.js'
import { readOptions } from './select.js'

export const isUrl = (src: string) => /^https?:\/\//.test(src)
const names = textList
  .refine((list) => list.every((v) => v !== '' && !/[\n\r]/.test(v)), 'every name must be one line')
  .default([])

export const args = z
  .strictObject({
    src: text.describe(
      'Archive on the controller or, with `remote_src`, on the host or at a URL: tar (also with gzip, xz, bzip2 or zstd) ' +
        'or zip. Without `creates`, a URL is downloaded in every run, to compare the content; likewise formats other ' +
        'than tar and tar.gz are transferred from the controller.',
    ),
    dest: path.describe('Directory to extract to. It must exist.'),
    remote_src: bool.default(false).describe('`src` is a file on the host or a URL.'),
    creates: guardArgs.creates,
    list_files: bool.default(false).describe('Return the list of extracted files as `files`.'),
    include: names.describe('Extract only these files and directories; glob patterns are allowed.'),
    exclude: names.describe('Do not extract these. A pattern such as `*.md` applies to all directories.'),
    extra_opts: names.describe(
      'Options for tar: `--strip-components=N`, `--exclude=PATTERN`, names to extract, and options that keep or ignore owners, modes and times.',
    ),
    keep_newer: bool
      .default(false)
      .describe('Leave files untouched that are not older than their copy in the archive.'),
    owner: owner.optional(),
    group: owner.optional(),
    mode: mode.optional().describe('Mode of all extracted files.'),
    copy: bool.optional().describe('The opposite of `remote_src`. Use `remote_src` instead.'),
    validate_certs: bool.default(true).describe('With a URL: verify the TLS certificate of the server.'),
    decrypt: decryptArg,
    ...withoutEffect('io_buffer_size', 'unsafe_writes'),
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    if (isRemote(value) && !/^(\/|~\/)/.test(value.src) && !isUrl(value.src))
      issue('with remote_src it must be an absolute path or a URL', 'src')
    if (!isRemote(value) && isUrl(value.src))
      issue('must be true if src is a URL, because the host downloads it', 'remote_src')
    if (value.include.length > 0 && value.exclude.length > 0)
      issue('include and exclude cannot be used together', 'exclude')
    for (const option of readOptions(value.extra_opts).unknown)
      issue(`the option ${option} is not supported; to skip files, use exclude`, 'extra_opts')
  })

export interface Source {
  readonly remote_src: boolean
  readonly copy?: boolean | undefined
}

export const isRemote = ({ remote_src, copy }: Source) => remote_src || copy === false
