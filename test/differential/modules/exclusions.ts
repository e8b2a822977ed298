import { isDeepStrictEqual } from 'node:util'
import type { Finding } from './compare.js'

type Predicate = (finding: Finding) => boolean

const editors = ['lineinfile', 'blockinfile', 'replace', 'ini_file']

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
  "'section': set section or option",
  "'disabled': cannot be used with env",
]

/** Crashes, and refusals of input that Ansible's documentation allows. */
const ansibleFaults = [
  'UnicodeDecodeError',
  'the module crashed',
  'invalid UTF8 string',
  'list index out of range',
  'pop index out of range',
  "has no attribute 'startswith'",
  'expected string or bytes-like object',
  "can't concat str",
  "Parameter 'value(s)' must be defined",
  'mutually exclusive: backrefs',
  'Error while updating modification',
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

const setsAttributes = ({ args }: Finding): boolean => ['mode', 'owner', 'group'].some((name) => name in args)

const withoutAttributes = (entry: string): string => entry.replace(/^(file|directory|link) (\d+ )?\S+/, '$1')

/** Whether the states differ only in modes and owners. */
const differInAttributes = (finding: Finding): boolean => areAlikeAfter(finding, withoutAttributes)

/** Known differences. Each key is the first cell of a row in docs/ansible-differences.md or docs/contributing/corner-cases.md. */
export const exclusions: Readonly<Record<string, Predicate>> = {
  'check mode of `uri`, `unarchive`, `command` and `shell`': ({ phase, kind, module, expected, actual }) =>
    phase === 'check' &&
    kind === 'status' &&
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

  'valid input for which Ansible fails': ({ phase, args, expected, real }) =>
    fails(phase === 'check' ? real.expected : expected, [
      ...ansibleFaults,
      ...(/ |\/$/.test(String(args.path)) ? ['Ephemeral mount point is already'] : []),
    ]),

  'a task that fails': ({ expected, actual }) => expected.status === 'failed' && actual.status === 'failed',

  'a task that leaves the host as it is': (finding) =>
    ['uri', 'mount', 'systemd', 'service', 'user', 'unarchive'].includes(finding.module) &&
    finding.ansible === 'changed' &&
    finding.tsplay === 'ok' &&
    (finding.phase === 'check' ? finding.real.actual.status === 'ok' : areAlike(finding)),

  '`mode`, `owner` or `group` that Ansible ignores': (finding) => {
    const { module, before, expected, args } = finding
    const isLink =
      [before.f, before['f/one']].some((entry) => entry?.startsWith('link')) &&
      [...editors, 'get_url', 'uri'].includes(module)
    const isLeftOut =
      expected.fields.status_code === 304 || /^Pattern for before/.test(String(expected.fields.msg))
    const isIgnored = module === 'user' ? 'umask' in args : setsAttributes(finding) && (isLink || isLeftOut)
    return Boolean(isIgnored) && differInAttributes(finding)
  },

  '`copy` with `remote_src`': (finding) => {
    const { module, args, before } = finding
    const isOverFile = String(args.src).endsWith('/a') && ['f/a', 'f.real/a'].some((name) => name in before)
    const isIntoNew =
      String(args.src).endsWith('/tree') && String(args.dest).endsWith('/f') && !before.f && 'mode' in args
    return (
      module === 'copy' &&
      args.remote_src === true &&
      (isOverFile || isIntoNew || String(finding.ansible).startsWith('link') || finding.key.endsWith('~')) &&
      differInAttributes(finding)
    )
  },

  '`copy` with `remote_src`, `force: false` and a new `dest/`': ({ module, args, before, real }) =>
    module === 'copy' &&
    args.remote_src === true &&
    args.force === false &&
    String(args.dest).endsWith('/') &&
    !before.f &&
    real.expected.status === 'ok',

  '`copy` of a directory with `remote_src`, `mode` and `directory_mode`': ({
    module,
    args,
    key,
    ansible,
    tsplay,
  }) =>
    module === 'copy' &&
    args.remote_src === true &&
    'mode' in args &&
    'directory_mode' in args &&
    ['f', 'f.real'].includes(key) &&
    [ansible, tsplay].every((entry) => String(entry).startsWith('directory ')),

  '`user` without `groups`': ({ module, args, kind, key }) =>
    module === 'user' && kind === 'result' && key === 'groups' && !('groups' in args),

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
      finding.phase === 'second' || `\n${textBefore(finding).replaceAll('\r', '')}\n`.includes(`\n${line}`)
    return finding.module === 'lineinfile' && line.includes('\n') && isThere
  },

  '`file` with `state: hard` over a symbolic link to `src`': ({ args, before }) =>
    args.state === 'hard' && /^link .*target$/.test(before.f ?? ''),

  'a new line after a last line without a line break': (finding) =>
    (finding.module === 'authorized_key' ||
      (finding.module === 'lineinfile' && 'insertafter' in finding.args)) &&
    !textBefore(finding).endsWith('\n') &&
    areAlikeAfter(finding, (text) =>
      (finding.before.f?.startsWith('link') ? withoutAttributes(text) : text).replaceAll('\n', ''),
    ),

  '`ini_file` with `allow_no_value` and a value': (finding) =>
    finding.module === 'ini_file' &&
    finding.args.allow_no_value === true &&
    ('value' in finding.args || 'values' in finding.args) &&
    areAlikeAfter({ ...finding, ...(finding.phase === 'check' && finding.real) }, (text) =>
      text.replace(new RegExp(`(?<=\\n)${finding.args.option}\\n`, 'g'), ''),
    ),

  '`cron` with `env` and a value that ends with a line break': ({ module, args }) =>
    module === 'cron' && args.env === true && args.state !== 'absent' && String(args.job).endsWith('\n'),

  '`sysctl` and another setting that occurs twice with different values': (finding) =>
    finding.module === 'sysctl' &&
    !textBefore(finding).includes(String(finding.args.name)) &&
    areAlikeAfter(finding, (text) => text.replace(/^(file \S+ \S+ )?\S+rp_filter=.*\n/gm, '$1')),

  '`apt_repository` with `absent` and a line that occurs several times': ({
    module,
    args,
    kind,
    ansible,
    tsplay,
  }) =>
    module === 'apt_repository' &&
    args.state === 'absent' &&
    kind === 'state' &&
    [ansible, tsplay].map((text) => String(text).includes(`\n${String(args.repo).trim()}`)).join() ===
      'true,false',

  '`mount` and lines of fstab': (finding) =>
    finding.module === 'mount' &&
    ((String(finding.args.state).startsWith('absent') && /size=1m/.test(textBefore(finding))) ||
      (String(finding.args.path).endsWith('/') && /\/m /.test(textBefore(finding)))),

  'a missing file or directory that the task does not need': ({ key, ansible, tsplay }) =>
    tsplay === undefined && ((key === 'fstab' && /^file \S+ \S+ 1 $/.test(String(ansible))) || key === 'new'),

  '`git` with another branch or a tag at the same commit': (finding) =>
    finding.module === 'git' && finding.ansible === 'ok' && finding.tsplay === 'changed' && areAlike(finding),
}

export const exclusionOf = (finding: Finding): string | undefined =>
  Object.keys(exclusions).find((name) => exclusions[name]!(finding))
