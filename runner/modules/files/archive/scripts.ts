import { shellScript } from '../../kit/script.js'
import { expandHome, findPath, hasAcl, replacePath } from '../lib/fragments.js'
import { keepContext } from '../lib/selinux-context.js'
import { dropTempFiles, removeStaleTempFiles, reportDiskFull } from '../lib/temp-files.js'
import { removeStaleUploads } from '../lib/upload.js'

/**
 * Sets `$packer` to `zip` or the name of the decompressor, and defines `unpack OPTIONS`, which runs tar on `$archive`.
 * Compression is detected here because busybox tar may not detect it, and GNU tar does not detect it on a pipe.
 */
const tarFunction = `packer=$(head -c 4 "$archive" | od -An -tx1 | tr -d ' \\n') || exit 1
case $packer in
  1f8b*) packer=gzip ;;
  fd377a58) packer=xz ;;
  425a68*) packer=bzip2 ;;
  28b52ffd) packer=zstd ;;
  504b0304 | 504b0506) packer=zip ;;
  *) packer='cat' ;;
esac
needed=$packer
[ "$packer" != zip ] || needed=unzip
command -v "$needed" >/dev/null 2>&1 || { printf '%s\\n' "$needed is not installed on this host" >&2; exit 1; }
unpack() {
  if [ "$packer" = cat ]; then tar -f "$archive" "$@"; return; fi
  # Report a decompressor failure on stderr, because the pipeline returns only the exit code of tar.
  { "$packer" -dc <"$archive" || echo 'cut short' >&2; } | tar -f - "$@"
}
`

/** Sets `$archive` to the expanded `$src`. */
const findArchive = `fs_expand "$src"
archive=$fs_path
`

/** Lists an archive on the host: prints `$packer`, then the output of tar or unzip. */
export const listArchive = shellScript(
  'list-archive',
  'probe',
  ['src'],
  `${expandHome}${findPath}TZ=UTC
export TZ
${findArchive}fs_find "$archive" || { echo absent; exit 0; }
${tarFunction}
if [ "$packer" = zip ]; then
  list=$(unzip -l "$archive") || exit 1
else
  set -- -tv
  case $(tar --version 2>/dev/null) in *GNU*) set -- --quoting-style=literal -tv ;; esac
  list=$(unpack "$@" 2>/dev/null) || { unpack "$@" >/dev/null; exit 1; }
fi
printf '%s\\n%s\\n' "$packer" "$list"`,
)

/**
 * Prints the host's users and groups, one status line per name at the destination, then the SHA-256 of the files' content. For an archive on the host, it
 * also prints the SHA-256 of the members in `raws` (shell words), or of all members if `raws` is empty.
 */
export const probeEntries = shellScript(
  'probe-entries',
  'probe',
  ['dest', 'names', 'files', 'src', 'raws'],
  `${expandHome}${findPath}
fs_expand "$dest"
fs_find "$fs_path/." || { echo absent; exit 0; }
dest=$fs_path
printf 'there %s\\n' "$(awk -F: '{ printf "%s:%s ", (NF > 4 ? "u" : "g"), $1 }' /etc/passwd /etc/group 2>/dev/null)"
(
  CDPATH='' cd -- "$dest" || exit 1
  printf '%s\\n' "$names" | while IFS= read -r entry; do
    [ -n "$entry" ] || continue
    if [ -L "./$entry" ]; then printf 'link %s\\n' "$(readlink -- "./$entry")"
    elif [ -e "./$entry" ]; then stat -c '%f %s %U %u %G %g' -- "./$entry" || exit 1
    else echo missing
    fi
  done
  printf '%s\\n' "$files" | while IFS= read -r entry; do
    if [ -n "$entry" ] && [ -f "./$entry" ]; then cat -- "./$entry" || exit 1; fi
  done | sha256sum
) || exit 1
[ -n "$src" ] || exit 0
${findArchive}${tarFunction}
eval "set -- $raws"
if [ "$packer" = zip ]; then unzip -p "$archive" "$@" 2>/dev/null
elif [ $# -gt 0 ]; then unpack -x -O -- "$@" 2>/dev/null
else unpack -x -O 2>/dev/null
fi | sha256sum`,
)

/**
 * Extracts into a staging directory inside the destination and then moves the selected entries into place, so that a corrupt
 * archive or a full disk leaves the existing files intact. `names` has two lines per entry: the name in the archive and the
 * final name. With `whole`, a new directory is moved with all its content. Prints `kept` if `keep_newer` skipped every entry.
 * `parents` has such lines for directories: if one exists, its staged twin passes on the same group and default ACL.
 * Prints each directory whose group the user cannot pass on.
 */
export const extract = shellScript(
  'extract-archive',
  'apply',
  [
    'src',
    'dest',
    'sha',
    'temp',
    'names',
    'tops',
    'parents',
    'whole',
    'options',
    'owner',
    'group',
    'mode',
    'parent_mode',
    'keep_newer',
    'ansible',
    'dot',
  ],
  `${expandHome}${hasAcl}${replacePath}${keepContext}${removeStaleTempFiles}${dropTempFiles}${removeStaleUploads}${reportDiskFull}${findArchive}stage=''
trap '[ "$temp" != yes ] || fs_drop "$archive"; fs_drop "$stage"' EXIT
trap 'exit 143' HUP INT TERM
fail() {
  printf '%s\\n' "$1" >&2
  exit 1
}
if [ -n "$sha" ]; then
  got=$(sha256sum <"$archive") || exit 1
  [ "\${got%% *}" = "$sha" ] || fail 'the archive did not arrive whole'
fi
fs_expand "$dest"
dest=\${fs_path%/}
${tarFunction}
[ "$ansible" = yes ] || umask 022
fs_sweep "$dest"
if [ "$temp" = yes ]; then fs_parts "$archive"; fi
stage=$(mktemp -d "$dest/.tsplay.XXXXXX") || exit 1
CDPATH='' cd -- "$stage" || exit 1
heritage() {
  if [ -g "$1/" ]; then stat -c %g -- "$1/"; fi
  if command -v getfacl >/dev/null 2>&1; then getfacl -cdnp -- "$1/"; fi
}
printf '%s\\n' "$parents" | while IFS= read -r from && IFS= read -r to; do
  to=$dest/$to
  [ -d "$to" ] && [ ! -L "$to" ] && [ "$(heritage "$to")" != "$(heritage "\${to%/*}")" ] || continue
  mkdir -p -- "./$from" || exit 1
  if [ -g "$to" ]; then chgrp -- "$(stat -c %g -- "$to")" "./$from" || printf '%s\\n' "$to"; fi
  chmod -- "00$(stat -c %a -- "$to")" "./$from" || exit 1
  command -v setfacl >/dev/null 2>&1 || continue
  setfacl -k -- "./$from" && getfacl -cnp -- "$to" | setfacl --set-file=- -- "./$from" || exit 1
done || exit 1
eval "set -- $options"
if [ "$packer" = zip ]; then
  [ $# -eq 0 ] || fail 'extra_opts are for tar: this is a zip archive'
  unzip -o -q "$archive" >&2
else
  unpack -x "$@" >&2
fi || { why=$(fs_why .why); fail "nothing was changed in \${dest:-/}\${why:+: $why}"; }
if [ -n "$owner" ]; then find . ! -name . -exec chown -h -- "$owner" {} + || exit 1; fi
if [ -n "$group" ]; then find . ! -name . -exec chgrp -h -- "$group" {} + || exit 1; fi
if [ -n "$mode" ]; then find . -depth ! -name . ! -type l -exec chmod -- "$mode" {} + || exit 1; fi
# Creates parent directories that have no entry in the archive.
make_parent() {
  [ ! -d "$1/" ] || return 0
  make_parent "\${1%/*}" || return 1
  # tar applies the umask also below a default ACL.
  if [ "$ansible" = yes ] && [ "$packer" != zip ] && fs_has_acl "\${1%/*}/"; then
    mkdir -m "$(printf %o "$((0777 & ~0$(umask)))")" -- "$1"
  else mkdir -p -- "$1"
  fi || return 1
  [ "$ansible" = no ] || return 0
  if [ -n "$owner" ]; then chown -- "$owner" "$1" || return 1; fi
  if [ -n "$group" ]; then chgrp -- "$group" "$1" || return 1; fi
  [ -z "$parent_mode" ] || chmod -- "$parent_mode" "$1"
}
attributes_of() {
  # With fewer than five digits, chmod would keep the setuid and setgid bits of a directory.
  chmod -- "00$(stat -c %a -- "$1")" "$2" || return 1
  [ "$(id -u)" -ne 0 ] || chown -- "$(stat -c %u:%g -- "$1")" "$2"
}
# Sets the owner and mode of the task, and prints a dot if that is a change.
adjust() {
  before=$(stat -c %a:%u:%g -- "$1") || return 1
  if [ -n "$owner" ]; then chown -- "$owner" "$1" || return 1; fi
  if [ -n "$group" ]; then chgrp -- "$group" "$1" || return 1; fi
  if [ -n "$mode" ]; then chmod -- "$mode" "$1" || return 1; fi
  [ "$before" = "$(stat -c %a:%u:%g -- "$1")" ] || printf .
}
# The mode may close a staged directory to a user who is not root.
open_parents() {
  case $1 in ./*/?*) ;; *) return 0 ;; esac
  set -- "\${1%/?*}"
  open_parents "$1" && [ -d "$1" ] && [ ! -L "$1" ] || return 1
  { [ -w "$1" ] && [ -x "$1" ]; } || chmod u+rwx -- "$1"
}
is_kept() {
  [ "$keep_newer" = yes ] && { [ -e "$2" ] || [ -L "$2" ]; } || return 1
  { [ -d "$1" ] && [ -d "$2" ]; } || [ "$(stat -c %Y -- "$2")" -ge "$(stat -c %Y -- "$1")" ]
}
wrote=$(printf '%s\\n' "$names" | while IFS= read -r from && IFS= read -r to; do
  open_parents "./$from" || :
  [ -e "./$from" ] || [ -L "./$from" ] || continue
  to=$dest/$to
  if is_kept "./$from" "$to"; then
    [ "$ansible" = yes ] && [ ! -L "$to" ] || continue
    adjust "$to" || exit 1
    continue
  fi
  printf .
  make_parent "\${to%/*}" || exit 1
  if [ -d "./$from" ] && [ ! -L "./$from" ]; then
    if [ -L "$to" ]; then rm -f -- "$to" || exit 1; fi
    if [ -d "$to" ]; then attributes_of "./$from" "$to" || exit 1
    elif [ "$whole" = yes ]; then
      mv -- "./$from" "$to" || exit 1
      [ "$fs_selinux" = no ] || restorecon -R -- "$to" || :
    else mkdir -- "$to" && fs_new "$to" "$to" dir && attributes_of "./$from" "$to" || exit 1
    fi
  else
    if [ -d "$to" ] && [ ! -L "$to" ]; then fail "is a directory: $to"; fi
    fs_keep "./$from" "$to" file || exit 1
    fs_replace "./$from" "$to" || exit 1
  fi
done) || exit 1
if [ "$dot" = yes ]; then attributes_of . "$dest/." || exit 1; fi
wrote=$wrote$(printf '%s\\n' "$tops" | while IFS= read -r to; do
  [ -n "$to" ] && [ ! -L "$dest/$to" ] && { [ -n "$wrote" ] || [ "$ansible" = yes ]; } || continue
  adjust "$dest/$to" || exit 1
done) || exit 1
if [ "$keep_newer" = yes ] && [ -z "$wrote" ]; then echo kept; fi`,
)
