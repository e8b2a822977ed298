import { z } from 'zod'
import { bool, int, mode, name, path, text, textList } from '../../kit/schema.js'
import { isDecodable } from '../edit/encoding.js'
import { type Algorithm, sumLengths } from '../lib/checksum.js'

export const args = z
  .strictObject({
    paths: z
      .union([z.array(path).min(1), path.transform((v) => [v])])
      .optional()
      .describe('Directories to search.'),
    path: path.optional().describe('A single directory to search.'),
    patterns: textList
      .default(['*'])
      .describe('File names to find: glob patterns, or regular expressions with `use_regex`.'),
    excludes: textList
      .default([])
      .describe('File names to exclude: glob patterns, or regular expressions with `use_regex`.'),
    use_regex: bool
      .default(false)
      .describe('Interpret `patterns` and `excludes` as regular expressions for the beginning of the name.'),
    file_type: z.enum(['file', 'directory', 'link', 'any']).default('file'),
    recurse: bool.default(false).describe('Search subdirectories.'),
    depth: int.optional().describe('Maximum depth with `recurse`.'),
    follow: bool.default(false).describe('With `recurse`, also search directories that links lead to.'),
    hidden: bool.default(false).describe('Include files whose names begin with a dot.'),
    contains: text
      .optional()
      .describe(
        'Find only files with a line whose beginning matches this regular expression. For flags and lookarounds, which ' +
          '`grep -E` lacks, the files are fetched.',
      ),
    read_whole_file: bool
      .default(false)
      .describe(
        'Search for `contains` anywhere in the whole text, which is fetched: at most 1 MiB for each file.',
      ),
    encoding: name
      .refine(isDecodable, 'is not a known encoding')
      .optional()
      .describe('Encoding of the files for `contains`. They are fetched, as with `read_whole_file`.'),
    mode: mode.optional().describe('Find only files with this mode, octal or symbolic.'),
    exact_mode: bool.default(true).describe('If false, one of the permissions in `mode` is enough.'),
    age: text
      .transform((v) => v.toLowerCase())
      .refine((v) => /^-?\d+[smhdw]?$/.test(v), 'must be a number with s, m, h, d or w')
      .optional()
      .describe('Minimum age, such as `30d` or `2h`; a negative value is the maximum age.'),
    age_stamp: z
      .enum(['mtime', 'atime', 'ctime'])
      .default('mtime')
      .describe('Timestamp to compare with `age`.'),
    size: text
      .transform((v) => v.toLowerCase())
      .refine((v) => /^-?\d+[bkmgt]?$/.test(v), 'must be a number with b, k, m, g or t')
      .optional()
      .describe('Minimum size, such as `10m`; a negative value is the maximum size.'),
    limit: int.optional().describe('Maximum number of files to return.'),
    get_checksum: bool.default(false).describe('Return the checksum of each regular file.'),
    checksum_algorithm: z
      .enum(Object.keys(sumLengths) as Algorithm[])
      .default('sha1')
      .describe('Checksum algorithm. The host needs its program, such as `sha1sum`.'),
  })
  .refine((v) => (v.paths === undefined) !== (v.path === undefined), 'paths is required')

export type Args = z.output<typeof args>
