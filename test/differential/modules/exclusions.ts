import { isDeepStrictEqual } from 'node:util'
import type { Finding } from './compare.js'

type Predicate = (finding: Finding) => boolean

const editors = ['lineinfile', 'blockinfile', 'replace', 'ini_file']
const listEditors = ['sysctl', 'mount', 'authorized_key', 'cron', 'apt_repository']

const tsplayRefusals = [
  'is not the name of a package',
  'a link is not followed',
  'is a link to a directory',
  'not a directory',
  'no such directory',
  'the kernel setting',
  'curl exit code 2',
  'cannot dereference',
  'not a file',
  'is not a regular expression',
  'the SHA-1 of the source',
  "'backrefs': needs regexp",
  "'disabled': cannot be used with env",
]

const ansibleRefusals = [
  'UnicodeDecodeError',
  'A later version is already installed',
  'list index out of range',
  'service is masked',
  "has no attribute 'startswith'",
  'src file does not exist',
  'No package matching',
  'invalid UTF8 string',
  'pop index out of range',
  'expected string or bytes-like object',
  'already exists as a link',
  'is link, cannot continue',
  '/) is absent',
  'Not a directory',
  'could not touch target',
  'deb only supports',
  "can't concat str",
  'Failed to install new cronfile',
  'cannot combine special_time',
  "Parameter 'value(s)' must be defined",
  'mutually exclusive: backrefs',
  'Error while updating modification',
  'Ephemeral mount point is already',
  'Unable to list files in the archive',
]

const fails = ({ status, fields }: Finding['actual'], messages: readonly string[]): boolean =>
  status === 'failed' && messages.some((message) => String(fields.msg).includes(message))

/** Whether the hosts are in the same state after the step. */
const areAlike = ({ expected, actual }: Finding): boolean => isDeepStrictEqual(expected.state, actual.state)

/** Whether the hosts' states are the same after `normalize`. Backups and hard links are left out: only one program may have written. */
function areAlikeAfter({ expected, actual }: Finding, normalize: (text: string) => string): boolean {
  const keys = Object.keys({ ...expected.state, ...actual.state }).filter((key) => !key.endsWith('~'))
  const read = (entry = '') => normalize(entry.replace(/^(file \S+ \S+) \d+/, '$1'))
  return keys.every((key) => read(expected.state[key]) === read(actual.state[key]))
}

/** Returns the text of the file that the task edits, before the step. */
function textBefore({ before }: Finding): string {
  const names = ['f.real', 'f', 'fstab', 'home/.ssh/authorized_keys']
  const file = names.map((name) => before[name]).find((entry) => entry?.startsWith('file '))
  return file?.replace(/^(\S+ ){4}/, '') ?? ''
}

const hasRepeated = (text: string, pattern: RegExp): boolean => {
  const found = text.match(pattern) ?? []
  return new Set(found).size < found.length
}

const setsAttributes = ({ args }: Finding): boolean => ['mode', 'owner', 'group'].some((name) => name in args)

const withoutEndings = (text: string): string => text.replace(/\r(?=\n)|\r?\n$/g, '')

/** Whether the states differ only in modes and owners, and perhaps in line endings. */
const differInAttributes = (finding: Finding): boolean =>
  areAlikeAfter(finding, (entry) => withoutEndings(entry).replace(/^(file|directory|link) (\d+ )?\S+/, '$1'))

/** Known differences. Each key is the first cell of a row in docs/come-from-ansible.md. */
export const exclusions: Readonly<Record<string, Predicate>> = {
  'check mode of `uri`, `unarchive`, `command` and `shell`': ({ phase, module, expected, actual }) =>
    phase === 'check' &&
    ((['uri', 'unarchive'].includes(module) && expected.status === 'skipped') ||
      (['command', 'shell'].includes(module) && actual.status === 'skipped')),

  'check mode of a task that will fail': ({ phase, kind, real }) =>
    phase === 'check' &&
    kind === 'status' &&
    real.expected.status === 'failed' &&
    real.actual.status === 'failed',

  'check mode of `get_url`': ({ module, phase, tsplay, real }) =>
    module === 'get_url' &&
    phase === 'check' &&
    tsplay === 'changed' &&
    real.actual.fields.status_code === 200,

  'check mode of a change that Ansible does not foresee': ({ phase, kind, actual, real }) =>
    phase === 'check' &&
    kind === 'status' &&
    actual.status === real.actual.status &&
    actual.status === real.expected.status,

  'input that tsplay refuses': ({ phase, actual, real }) =>
    fails(phase === 'check' ? real.actual : actual, tsplayRefusals),

  'input that Ansible refuses': ({ phase, expected, real }) =>
    fails(phase === 'check' ? real.expected : expected, ansibleRefusals),

  'a task that fails': ({ expected, actual }) => expected.status === 'failed' && actual.status === 'failed',

  'nothing to remove or stop': ({ module, expected, actual }) =>
    actual.status !== 'failed' &&
    (fails(expected, ['Could not find the requested service', 'Error rmdir']) ||
      (module === 'blockinfile' && actual.status === 'ok' && fails(expected, ['does not exist']))),

  'a task that leaves the host as it is': (finding) =>
    ['uri', 'mount', 'systemd', 'service', 'user', 'unarchive'].includes(finding.module) &&
    finding.ansible === 'changed' &&
    finding.tsplay === 'ok' &&
    (finding.phase === 'check' ? finding.real.actual.status === 'ok' : areAlike(finding)),

  'line endings and white space': (finding) =>
    !areAlike(finding.phase === 'check' ? { ...finding, ...finding.real } : finding) &&
    [...editors, ...listEditors].includes(finding.module) &&
    areAlikeAfter(finding.phase === 'check' ? { ...finding, ...finding.real } : finding, (text) =>
      editors.includes(finding.module) ? withoutEndings(text) : text.replace(/\s+/g, ''),
    ),

  '`mode`, `owner` or `group` that Ansible ignores': (finding) => {
    const { module, before, expected, args } = finding
    const isLink =
      [before.f, before['f/one']].some((entry) => entry?.startsWith('link')) &&
      [...editors, 'get_url', 'uri'].includes(module)
    const isLeftOut =
      expected.fields.status_code === 304 || /^Pattern for before/.test(String(expected.fields.msg))
    const isIgnored = setsAttributes(finding) ? isLink || isLeftOut : module === 'user' && 'umask' in args
    return Boolean(isIgnored) && differInAttributes(finding)
  },

  'an entry that occurs twice': (finding) =>
    listEditors.includes(finding.module) &&
    hasRepeated(textBefore(finding), /^net\S+?(?= ?=)|\/srv\S+|AAAAC3\S+|^# note/gm),

  '`apt_repository` for a line that is also there as a comment': ({ module, before }) =>
    module === 'apt_repository' &&
    /^# deb /m.test(before.inspect!) &&
    (before.inspect!.match(/stable main/g) ?? []).length > 1,

  '`blockinfile` with an empty block': ({ module, args }) =>
    module === 'blockinfile' && !args.block && Boolean(args.prepend_newline || args.append_newline),

  '`copy` with `remote_src`': (finding) => {
    const { module, args, before } = finding
    const isOverFile = String(args.src).endsWith('/a') && ['f/a', 'f.real/a'].some((name) => name in before)
    const isIntoNew =
      String(args.src).endsWith('/tree') && String(args.dest).endsWith('/f') && !before.f && 'mode' in args
    return (
      module === 'copy' &&
      args.remote_src === true &&
      (isOverFile || isIntoNew || finding.key.endsWith('~')) &&
      differInAttributes(finding)
    )
  },

  '`git` with `clone: false` and no clone': (finding) =>
    finding.module === 'git' && finding.args.clone === false && finding.tsplay === 'ok' && areAlike(finding),

  '`uri` with `dest`, a second time': ({ module, expected }) =>
    module === 'uri' && fails(expected, ['HTTP Error 304']),

  results: ({ kind, key, module, args, before }) =>
    kind === 'result' &&
    ((key === 'dest' && args.force === false) ||
      (['copy', 'template', 'get_url'].includes(module) &&
        [before.f, before['f/one']].some((entry) => entry?.startsWith('link')) &&
        /^(dest|state|mode|size|owner|group)$/.test(key) &&
        (key === 'dest' || module === 'get_url'))),

  '`lineinfile` with several lines': (finding) => {
    const line = String(finding.args.line)
    const isThere =
      finding.phase === 'second' || `\n${withoutEndings(textBefore(finding))}\n`.includes(`\n${line}`)
    return finding.module === 'lineinfile' && line.includes('\n') && isThere
  },

  '`file` with `state: hard` over a symbolic link to `src`': ({ args, before }) =>
    args.state === 'hard' && /^link .*target$/.test(before.f ?? ''),

  '`lineinfile` after a last line without a line break': (finding) =>
    finding.module === 'lineinfile' &&
    'insertafter' in finding.args &&
    !textBefore(finding).endsWith('\n') &&
    areAlikeAfter(finding, (text) => text.replace(/\r?\n/g, '')),

  '`apt` with `deb` and `install_recommends`': (finding) =>
    'deb' in finding.args &&
    finding.args.install_recommends === true &&
    areAlikeAfter(finding, (text) => text.replace(/\d\n$/, '')),

  '`user` with a home in a new directory': (finding) =>
    finding.module === 'user' && finding.key === 'new' && differInAttributes(finding),

  '`blockinfile` with a marker that does not end with LF': (finding) =>
    finding.module === 'blockinfile' && /BLOCK(\r|$)/.test(textBefore(finding)),

  '`ini_file` with `allow_no_value` and a value': ({ module, args }) =>
    module === 'ini_file' && args.allow_no_value === true && ('value' in args || 'values' in args),

  '`mount` and lines of fstab': (finding) =>
    finding.module === 'mount' &&
    (((String(finding.args.state).startsWith('absent') || finding.args.opts === 'size=1m') &&
      /size=1m/.test(textBefore(finding))) ||
      (String(finding.args.path).endsWith('/') && /\/m /.test(textBefore(finding)))),

  'a missing file or directory that the task does not need': ({ key, ansible, tsplay }) =>
    tsplay === undefined && ((key === 'fstab' && /^file \S+ \S+ 1 $/.test(String(ansible))) || key === 'new'),

  '`unarchive` with `owner`, `group` or `mode`, for directories without an entry in the archive': (finding) =>
    finding.module === 'unarchive' &&
    setsAttributes(finding) &&
    (/\/sub$/.test(finding.key) || String(finding.args.extra_opts).includes('strip')) &&
    differInAttributes(finding),

  '`git` with another branch or a tag at the same commit': (finding) =>
    finding.module === 'git' && finding.ansible === 'ok' && finding.tsplay === 'changed' && areAlike(finding),
}

export const exclusionOf = (finding: Finding): string | undefined =>
  Object.keys(exclusions).find((name) => exclusions[name]!(finding))
