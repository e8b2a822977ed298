import { isUtf8 } from 'node:buffer'
import { randomBytes } from 'node:crypto'
import { Secret } from '../../../secrets/secret.js'
import type { Script } from '../../../transport/transport.js'
import type { ApplyHost, ResultFields } from '../../kit/module.js'
import { mustRun } from '../../kit/outcome.js'
import { shellScript, yesNo } from '../../kit/script.js'
import type { SetAttributes } from './attributes.js'
import { type Content, isInline, largeBytes } from './content.js'
import { type Download, webOptions, webVars } from './download.js'
import { expandHome, findPath, newFileMode, printState } from './fragments.js'
import { makeDirectory } from './path-scripts.js'
import { parentOf } from './probe.js'
import { inheritAttributes, replaceFile } from './replace-file.js'
import { fileFields } from './result.js'
import { keepContext, setContext } from './selinux-context.js'
import { type FileState, Reader, readState } from './state.js'
import { dropTempFiles, removeStaleTempFiles, reportDiskFull } from './temp-files.js'
import { removeStaleUploads, uploadInto } from './upload.js'
import { webGet } from './web-get.js'

/** A source file on the host. */
export interface RemoteFile {
  readonly from: string
  readonly sha256: string
  /** Whether the copy gets the ACL of the source. */
  readonly copiesAcl?: boolean
  /** Whether to write into the existing file, so that its hard links change too. This is not atomic. */
  readonly isInPlace?: boolean
}

/** The parameters for writing a whole file. */
export interface WriteSpec {
  readonly path: string
  readonly content: Content | RemoteFile | Download
  readonly attributes: SetAttributes
  /** The state of the path at the time of the probe. */
  readonly before: FileState
  readonly backup: boolean
  /** Whether the backup is named after a symlink instead of its target. */
  readonly backsUpLink?: boolean
  /** The shell line from `validatorOf`, or '' for no validation. */
  readonly validate: string
  readonly follow?: boolean
  /** Whether the content derives from the existing file. If so, the write fails if that file has changed since the probe. */
  readonly edited?: boolean
  /** Whether to create missing parent directories. */
  readonly parents?: boolean
  /** Whether a new file and a backup inherit from their directory what they do in Ansible. */
  readonly inheritsAsAnsible?: boolean
  /** The result of `relativeMode`, if a default ACL determines the mode. */
  readonly relative?: string
  /** A shell line to run after the file is in place, or '' for none. */
  readonly finish?: string
}

const writeVars = [
  'path',
  'sha',
  'mode',
  'owner',
  'group',
  'keep',
  'backup',
  'validate',
  'follow',
  'expect',
  'finish',
  'label',
  'large',
  'unique',
  'mask',
  'stays',
  'moved',
  'inherits',
  'relative',
  'umask',
  'acl_from',
  'in_place',
] as const

/**
 * `as_wanted` tests whether the new file already has the desired owner, group and mode. It leaves the `stat` output in fs_stat,
 * so a file created with the right attributes costs one process instead of two. `inherit` copies the old file's ACL and xattrs.
 * `as_moved` removes what a rename would not give a file: the directory's default ACL, and a group that the user is not in.
 * `set_attributes FILE MODEL` sets the owner, the group, the ACL of MODEL, and the mode.
 */
const attributeFunctions = `inherit() {
  if [ "$stays" = yes ]; then fs_inherit_all "$path" "$fs_temp"; else fs_inherit "$path" "$fs_temp"; fi
}
as_moved() {
  [ ! -f "$path" ] || [ -L "$path" ] || return 0
  [ -g "$dir/" ] || command -v setfacl >/dev/null 2>&1 || return 0
  [ "$(stat -c %d -- "$fs_temp")" = "$(stat -L -c %d -- "$HOME" 2>/dev/null)" ] || return 0
  # Ansible's copy replaces a link with a file that it creates in place.
  { [ -L "$path" ] && [ -z "$keep" ] && [ -n "$sha" ]; } || setfacl --set u::rw,g::-,o::- -- "$fs_temp" 2>/dev/null
  [ -g "$dir/" ] && chgrp -- "$(id -g)" "$fs_temp" && chgrp -- "$(stat -c %g -- "$dir/")" "$fs_temp" 2>/dev/null
}
set_attributes() {
  if [ -n "$owner" ]; then chown -- "$owner" "$1" || return 1; fi
  if [ -n "$group" ]; then chgrp -- "$group" "$1" || return 1; fi
  fs_inherit "$2" "$1" && chmod -- "$mode" "$1"
}
overwrite() {
  if [ "$backup" = yes ] && ! cmp -s -- "$fs_temp" "$path"; then fs_backup "$path" || return 1; fi
  fs_stat=''
  cat <"$fs_temp" >"$path" && set_attributes "$path" '' && fs_relabel -- "$path" && rm -f -- "$fs_temp"
}
as_wanted() {
  fs_stat=$(stat -c "$fs_format" -- "$fs_temp") || return 1
  # shellcheck disable=SC2086 # word splitting is intended
  set -- $fs_stat
  if [ "$((0$3))" = "$((0$mode))" ]; then
    case \${owner:-\${keep%:*}} in '' | "$4" | "\${13}")
      case \${group:-\${keep#*:}} in '' | "$5" | "\${14}") return 0 ;; esac ;;
    esac
  fi
  fs_stat=''
  return 1
}
`

/**
 * Builds the write script around `fill`, the shell code that fills `$fs_temp`. The order matters: the file is written, verified,
 * given its owner and mode, synced and validated before it is renamed into place. A failure in any of these steps leaves the
 * old file intact.
 */
const writeProgram = (
  fill: string,
) => `${attributeFunctions}${expandHome}${findPath}${printState}${keepContext}${setContext}${inheritAttributes}${replaceFile}${newFileMode}${removeStaleTempFiles}${dropTempFiles}${removeStaleUploads}${reportDiskFull}fail() {
  printf '%s\\n' "$1" >&2
  exit 1
}
fs_temp=''
trap 'fs_drop "$fs_temp"' EXIT
trap 'exit 129' HUP
trap 'exit 130' INT
trap 'exit 143' TERM
umask 077
fs_expand "$path"
path=$fs_path
fs_inherits=$inherits
if [ "$backup" = link ]; then backup=yes fs_link=$path; fi
if [ "$follow" = yes ] && [ -L "$path" ]; then path=$(readlink -f -- "$path") || fail "a dangling link: $path"; fi
dir=\${path%/*}
fs_sweep "$dir"
${fill}
[ -d "$path" ] && fail "is a directory: $path"
if [ "$large" = yes ]; then fs_quick "$fs_temp"; fi
got=$fs_sum
if [ -z "$got" ]; then got=$(sha256sum <"$fs_temp") || exit 1; fi
got=\${got%% *}
fs_sum=''
[ -z "$sha" ] || [ "$got" = "$sha" ] || fail "checksum mismatch: sha256 is $got, expected $sha; $path was not changed"
if [ "$moved" = yes ]; then as_moved || :; fi
if [ -n "$relative" ] && fs_has_acl "$dir/"; then mode=$(fs_new_mode "$dir" "$umask" "$relative") || exit 1; fi
model=$path
fs_expand "$acl_from"
if [ -n "$fs_path" ] && fs_has_acl "$fs_path"; then model=$(readlink -f -- "$fs_path") || exit 1; fi
if [ -z "$mask" ] || [ "$model" != "$path" ] || ! inherit || ! as_wanted; then
  if [ -n "$keep" ]; then chown -- "$keep" "$fs_temp" 2>/dev/null || :; fi
  set_attributes "$fs_temp" "$model" || exit 1
fi
fs_keep "$fs_temp" "$path" file && fs_relabel -- "$fs_temp" || exit 1
sync -d "$fs_temp" 2>/dev/null || :
if [ -n "$validate" ]; then
  ( eval "$validate" ) >&2 </dev/null || fail "validation failed; $path was not changed"
  fs_stat=''
fi
if [ "$in_place" = yes ]; then overwrite; else fs_take "$fs_temp" "$path" "$expect" "$backup"; fi || exit $?
fs_temp=''
if [ -n "$finish" ]; then ( eval "$finish" ) >&2 </dev/null || exit 1; fi
printf '%s\\n%s\\n' "\${fs_saved:+saved}" "$got"
fs_state "$path" no no
printf '%s' "$fs_saved"`

// Creates the temporary file, and defines `unwritten` to report an incomplete write with the system's error. The name is random,
// so no other user can plant a file there. A redirection creates a public file, because starting `mktemp` takes as long as a small write.
const makeTemp = `unwritten() {
  why=$(fs_why "$fs_temp")
  fail "$1\${why:+: $why}"
}
[ -d "\${dir:-/}" ] || fail "no such directory: \${dir:-/}"
if [ -n "$mask" ]; then
  fs_temp=$dir/.tsplay.$unique
  umask "$mask"
  set -C
  { true >"$fs_temp"; } 2>/dev/null || fs_temp=''
  set +C
  umask 077
fi
[ -n "$fs_temp" ] || fs_temp=$(mktemp "$dir/.tsplay.XXXXXX") || exit 1`

const script = shellScript(
  'write-file',
  'apply',
  [...writeVars, 'content', 'temp', 'from'],
  writeProgram(`if [ -n "$temp" ]; then
  fs_temp=$temp
  fs_parts "$temp"
else
  ${makeTemp.replaceAll('\n', '\n  ')}
  if [ -n "$from" ]; then
    fs_expand "$from"
    cat <"$fs_path" >"$fs_temp" || unwritten "could not write to \${dir:-/}"
  else
    printf '%s' "$content" >"$fs_temp" || unwritten "could not write to \${dir:-/}"
    # Skip the checksum: the transport has verified the content, and printf wrote all of it.
    fs_sum=$sha
  fi
fi`),
)

const fetchScript = shellScript(
  'fetch-file',
  'apply',
  [...writeVars, 'url', 'timeout', 'summer', 'sum', 'old', ...webVars],
  `${webGet}${writeProgram(`${makeTemp}
cmd_output=$(web_get "$fs_temp" 2>&1) || unwritten "could not fetch $(web_shown): $(web_why "$cmd_output")"
if [ -n "$sum" ]; then
  got=$("$summer" <"$fs_temp") || exit 1
  [ "\${got%% *}" = "$sum" ] || fail "checksum mismatch: \${summer%sum} is \${got%% *}, expected $sum; $path was not changed"
fi
if [ -n "$old" ] && cmp -s -- "$fs_temp" "$path"; then
  printf '\\n%s\\n' "$old"
  fs_state "$path" yes no
  exit 0
fi`)}`,
)

/**
 * Writes a file atomically, unless its content has `isInPlace`.
 * @throws ModuleFailure, leaving the old file intact and removing the temporary file
 */
export async function writeFile(host: ApplyHost, spec: WriteSpec): Promise<ResultFields> {
  const { path, parents, before } = spec
  if (parents && !before.parent) {
    const values = {
      path: parentOf(path),
      mode: '',
      owner: '',
      group: '',
      label: '',
      umask: spec.attributes.umask,
    }
    await mustRun(host, makeDirectory(values), `create ${parentOf(path)}`)
  }
  const completed = await mustRun(host, await scriptFor(host, spec), `write ${path}`)
  const reader = new Reader(completed.stdout)
  const saved = reader.requireLine('backup') === 'saved'
  const checksum = reader.requireLine('checksum')
  const state = readState(reader)
  const backup = saved ? { backup_file: reader.rest().toString('utf8') } : {}
  // A download with the old content is not written.
  const warnings = 'url' in spec.content && checksum === before.sha256 ? [] : attributeWarnings(spec, state)
  return { ...fileFields(path, state), checksum, ...backup, ...(warnings.length > 0 && { warnings }) }
}

async function scriptFor(host: ApplyHost, spec: WriteSpec): Promise<Script> {
  const { content } = spec
  const values = valuesOf(spec)
  if ('url' in content) {
    const { url, timeout, sum } = content
    const wanted = {
      summer: sum ? `${sum.algorithm}sum` : '',
      sum: sum?.hex ?? '',
      old: spec.before.sha256 ?? '',
    }
    const web = { url, timeout: `${Math.ceil(timeout)}`, ...webOptions(content) }
    return fetchScript({ ...values, ...wanted, ...web })
  }
  if ('from' in content) return script({ ...values, content: '', temp: '', from: content.from })
  if (!isInline(content)) {
    const temp = await uploadInto(host, parentOf(spec.path), content.stream(), spec.path)
    return script({ ...values, mask: '', content: '', temp, from: '' })
  }
  const { bytes, secret } = content
  const text = secret && isUtf8(bytes) ? new Secret(bytes.toString('utf8')) : bytes
  return script({ ...values, content: text, temp: '', from: '' })
}

/** Returns whether the content is probably large. Downloads are assumed to be, as they are mostly programs and archives. */
function isLarge(content: WriteSpec['content']): boolean {
  if ('url' in content) return true
  return !('from' in content) && content.size >= largeBytes
}

function valuesOf(spec: WriteSpec) {
  const {
    path,
    content,
    attributes,
    before,
    backup,
    validate,
    follow = false,
    edited = false,
    finish = '',
    relative = '',
    inheritsAsAnsible = false,
  } = spec
  const remote = 'from' in content ? content : undefined
  const keep = before.kind === 'file' ? `${before.uid}:${before.gid}` : ''
  return {
    path,
    sha: content.sha256,
    ...attributes,
    keep,
    backup: backup && spec.backsUpLink ? 'link' : yesNo(backup),
    validate,
    follow: follow ? 'yes' : 'no',
    large: isLarge(content) ? 'yes' : 'no',
    unique: randomBytes(8).toString('hex'),
    expect: edited ? (before.kind === 'absent' ? 'absent' : (before.sha256 ?? '')) : '',
    finish,
    mask: relative ? '' : creationUmask(attributes.mode),
    // Ansible moves a new file from the home directory, unless it copies a remote file.
    moved: yesNo(inheritsAsAnsible && !remote),
    inherits: yesNo(inheritsAsAnsible),
    relative,
    acl_from: remote?.copiesAcl ? remote.from : '',
    in_place: yesNo(remote?.isInPlace === true),
    stays: yesNo(before.kind === 'file' && before.mode === attributes.mode),
  }
}

/**
 * Returns the umask that creates a public file with its final mode. Returns '' for any other file, which must start private:
 * the directory may give it another group, and a default ACL overrides the umask.
 */
const creationUmask = (mode: string): string => (Number.parseInt(mode, 8) === 0o644 ? '022' : '')

/** Names the attributes that the written file lacks. Only root can keep any owner, and some file systems ignore chmod. */
function attributeWarnings({ path, attributes, before, relative }: WriteSpec, after: FileState): string[] {
  const kept = before.kind === 'file' ? before : after
  const checks = [
    ['owner', attributes.owner || kept.owner, after.owner, `${after.uid}`],
    ['group', attributes.group || kept.group, after.group, `${after.gid}`],
    ['mode', relative ? after.mode : attributes.mode.padStart(4, '0'), after.mode],
  ]
  return checks.flatMap(([name, wanted, ...found]) =>
    found.includes(wanted!)
      ? []
      : `${path} has the ${name} ${found[0]}, because the host did not allow ${wanted}`,
  )
}
