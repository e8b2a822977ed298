import { matchesGlob } from '../../glob.js'
import { isAnsibleTask } from '../kit/ansible-task.js'
import { patternOf, posixExpression } from '../kit/expressions.js'
import { defineModule, ModuleFailure, type ProbeHost } from '../kit/module.js'
import { outputLines } from '../kit/outcome.js'
import { shellScript } from '../kit/script.js'
import { joinWords } from '../kit/shell-words.js'
import { type Args, args } from './find/args.js'
import { fetchesContent, hasContent } from './find/content.js'
import type { Algorithm } from './lib/checksum.js'
import { flagsOf } from './lib/flags.js'
import { expandHome, findPath } from './lib/fragments.js'
import { modeAfter } from './lib/mode.js'
import { type FileState, kindOf, Reader } from './lib/state.js'
import { exactTimes, fractionsFormat } from './path/fractions.js'

const missingPrefix = 'not there: '
const failureMarker = 'find failed'

/** Matches the error that `find` or `stat` prints for an inaccessible entry. Some implementations quote the path. */
const unreadablePattern =
  /^(?:find|stat): (?:can(?:not|'t) statx? )?(['"]?)(.*)\1: (Permission denied|No such file or directory)$/

// A `//` line terminates each entry. A file name may contain newlines, but never two consecutive slashes.
const script = shellScript(
  'find',
  'probe',
  ['paths', 'depth', 'links', 'contains', 'names'],
  `${expandHome}${findPath}
date +%s
eval "set -- $paths"
at=-1
for path; do
  at=$((at + 1))
  fs_expand "$path"
  path=$fs_path
  [ "$path" = / ] || path=\${path%/}
  if ! fs_find "$path" || [ ! -d "$path" ]; then printf '%s\\n' "${missingPrefix}$at" >&2; continue; fi
  set -- "$path/" -mindepth 1 -maxdepth "$depth"
  # shellcheck disable=SC2086 # word splitting is intended, and the words contain no wildcards
  if [ -n "$names" ]; then set -- "$@" '(' $names ')'; fi
  if [ -n "$contains" ]; then set -- "$@" -type f -exec grep -Eq -e "^($contains)" {} \\;; fi
  find "$links" "$@" -exec stat -c '%f %u %g %s %Y %X %Z %d %i %h
${fractionsFormat}
%U
%G
%n
//' -- {} + || echo '${failureMarker}' >&2
done`,
)

type NumericField = 'uid' | 'gid' | 'size' | 'mtime' | 'atime' | 'ctime' | 'nlink' | 'inode'

interface FoundEntry extends Pick<FileState, NumericField | 'mode' | 'owner' | 'group' | 'kind'> {
  readonly path: string
  readonly dev: number
}

const sumScript = shellScript(
  'find-checksums',
  'probe',
  ['program', 'files'],
  `command -v "$program" >/dev/null 2>&1 || { printf '%s\\n' "$program is not installed on this host" >&2; exit 1; }
eval "set -- $files"
for file; do
  sum=''
  if [ -f "$file" ]; then sum=$("$program" <"$file") || exit 1; fi
  printf '%s\\n' "\${sum%% *}"
done`,
)

/** Returns the checksum of each regular file, and '' for other entries. */
async function sumsOf(
  host: ProbeHost,
  algorithm: Algorithm,
  files: readonly FoundEntry[],
): Promise<string[]> {
  const values = { program: `${algorithm}sum`, files: joinWords(files.map(({ path }) => path)) }
  return (await host.query(sumScript(values))).stdout.toString().split('\n')
}

/** Finds files on a host. */
export const find = defineModule({
  name: 'find',
  doc: {
    summary: 'Find files by name, type, age, size or content',
    description: 'Directories that are missing or cannot be read are returned as `skipped_paths`.',
    examples: [
      '- name: Find old images\n  find: { paths: /var/lib/images, patterns: "*.tar", age: 30d }\n  register: old',
    ],
  },
  args,
  // Ansible searches the content only with `file_type: file`.
  prepare: async (args) =>
    isAnsibleTask(args) && args.file_type !== 'file' ? { ...args, contains: undefined } : args,
  aliases: {
    checksum: 'checksum_algorithm',
    checksum_algo: 'checksum_algorithm',
    name: 'paths',
    pattern: 'patterns',
    exclude: 'excludes',
  },
  async probe(host, args: Args) {
    const searchPaths = args.paths ?? [args.path!]
    const paths = joinWords(searchPaths)
    const depth = args.recurse ? `${args.depth ?? 100}` : '1'
    const links = args.follow ? '-L' : '-P'
    const { stdout, stderr } = await host.query(
      script({
        paths,
        depth,
        links,
        contains: fetchesContent(args) ? '' : posixExpression(linePatternOf(args)),
        names: namesOf(args),
      }),
    )
    const skipped = skippedOf(stderr, searchPaths)
    const reader = new Reader(stdout)
    const now = Number(reader.requireLine('time'))
    const all: FoundEntry[] = []
    for (let line = reader.line(); line !== undefined; line = reader.line())
      all.push(readEntry(line, reader, isAnsibleTask(args)))
    let files = all.filter((found) => isWanted(args, found, now))
    if (fetchesContent(args)) {
      const contentMatches = await Promise.all(
        files.map(({ kind, path }) => kind === 'file' && hasContent(host, args, path)),
      )
      for (const [at, { path }] of files.entries())
        if (contentMatches[at] === undefined) skipped.set(path, `not text in ${args.encoding ?? 'UTF-8'}`)
      files = files.filter((_, at) => contentMatches[at])
    }
    files = files.slice(0, args.limit)
    const sums = args.get_checksum ? await sumsOf(host, args.checksum_algorithm, files) : []
    return { files, sums, examined: all.length, skipped }
  },
  neverChanges: true,
  diff: () => undefined,
  apply: async () => ({}),
  result(_args, { files, sums, examined, skipped }) {
    const skipped_paths = Object.fromEntries(skipped)
    const msg = skipped.size > 0 ? 'Not all paths examined, check warnings for details' : 'All paths examined'
    return {
      files: files.map((file, at) => fieldsOf(file, sums[at])),
      matched: files.length,
      examined,
      skipped_paths,
      msg,
    }
  },
})

/** Returns the paths that were not searched, each with the reason. @throws ModuleFailure on any other error */
function skippedOf(stderr: Buffer, searchPaths: readonly string[]): Map<string, string> {
  const lines = outputLines(stderr)
  const skipped = new Map<string, string>()
  const errorLines: string[] = []
  for (const line of lines.filter((each) => each !== failureMarker)) {
    const [, , path, reason] = unreadablePattern.exec(line) ?? []
    if (line.startsWith(missingPrefix))
      skipped.set(searchPaths[Number(line.slice(missingPrefix.length))]!, 'not a directory')
    else if (path !== undefined) skipped.set(path.replace('//', '/').replace(/(?<=.)\/$/, ''), reason!)
    else errorLines.push(line)
  }
  if (
    errorLines.length > 0 ||
    (lines.includes(failureMarker) && !lines.some((line) => unreadablePattern.test(line)))
  )
    throw new ModuleFailure(`could not search all directories: ${errorLines.join('; ') || failureMarker}`)
  return skipped
}

/** Returns `contains` for grep. To Ansible, a line also ends with CRLF. */
function linePatternOf(args: Args): string {
  const { contains = '' } = args
  return isAnsibleTask(args)
    ? contains.replace(/\\.|\[\^?.[^\]]*\]|\$/g, (one) => (one === '$' ? '\r?$' : one))
    : contains
}

/** Returns `-name` tests if all patterns are literal, so that `find` searches only those files for `contains`. */
function namesOf({ patterns, use_regex, contains }: Args): string {
  if (contains === undefined || use_regex || patterns.some((pattern) => /[^\w.-]/.test(pattern))) return ''
  return patterns.map((pattern) => `-name ${pattern}`).join(' -o ')
}

function readEntry(head: string, reader: Reader, hasFractions: boolean): FoundEntry {
  const [raw = '', ...numbers] = head.split(' ')
  const [uid, gid, size, mtime, atime, ctime, dev, inode, nlink] = numbers.map(Number) as [
    ...[number, number, number, number, number, number, number, number, number],
  ]
  const bits = Number.parseInt(raw, 16)
  const fractions = reader.requireLine('times')
  const [owner, group] = [reader.requireLine('owner'), reader.requireLine('group')]
  let path = reader.requireLine('name')
  for (
    let more = reader.requireLine('end of an entry');
    more !== '//';
    more = reader.requireLine('end of an entry')
  )
    path += `\n${more}`
  return {
    path: path.replace('//', '/'),
    kind: kindOf(bits),
    mode: (bits & 0o7777).toString(8).padStart(4, '0'),
    ...{ uid, gid, size, mtime, atime, ctime, dev, inode, nlink },
    ...(hasFractions && exactTimes({ mtime, atime, ctime }, fractions)),
    owner,
    group,
  }
}

function isWanted(args: Args, found: FoundEntry, now: number): boolean {
  if (args.file_type !== 'any' && found.kind !== args.file_type) return false
  const base = found.path.slice(found.path.lastIndexOf('/') + 1)
  if (!args.hidden && base.startsWith('.')) return false
  const matches = (pattern: string) =>
    args.use_regex
      ? patternOf(args, pattern === '*' ? '.*' : pattern, 'y').first(base) !== null
      : matchesGlob(pattern, base)
  if (!args.patterns.some(matches) || args.excludes.some(matches)) return false
  if (!hasMode(args, found.mode) || !meetsLimit(args.age, now - Math.floor(found[args.age_stamp]), ageUnits))
    return false
  return found.kind !== 'file' || meetsLimit(args.size, found.size, sizeUnits)
}

function hasMode({ mode, exact_mode }: Args, found: string): boolean {
  if (mode === undefined) return true
  const wanted = modeAfter(mode, '0000', false)
  return exact_mode ? wanted === found : (Number.parseInt(wanted, 8) & Number.parseInt(found, 8)) !== 0
}

const ageUnits = { s: 1, m: 60, h: 3600, d: 86400, w: 604800 }
const sizeUnits = { b: 1, k: 1024, m: 1024 ** 2, g: 1024 ** 3, t: 1024 ** 4 }

function meetsLimit(
  limit: string | undefined,
  value: number,
  units: Readonly<Record<string, number>>,
): boolean {
  if (limit === undefined) return true
  const [, sign, digits, unit] = /^(-?)(\d+)([a-z]?)$/.exec(limit)!
  const bound = Number(digits) * (units[unit!] ?? 1)
  return sign === '-' ? value <= bound : value >= bound
}

function fieldsOf({ path, kind, owner, group, ...rest }: FoundEntry, sum: string | undefined) {
  const flags = flagsOf(kind, Number.parseInt(rest.mode, 8))
  const checksum = sum ? { checksum: sum } : {}
  return { path, ...rest, ...flags, pw_name: owner, gr_name: group, ...checksum }
}
