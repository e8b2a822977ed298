import { shellScript } from '../../kit/script.js'
import { expandHome, findPath, replacePath } from '../lib/fragments.js'
import { keepContext } from '../lib/selinux-context.js'
import { dropTempFiles, removeStaleTempFiles, reportDiskFull } from '../lib/temp-files.js'
import { removeStaleUploads } from '../lib/upload.js'

/**
 * Probes the destination paths of `entries`. Prints the home directory and `absent` or `there`, followed by sections that are
 * separated by empty lines:
 * 1. the type, size, mtime and path of each existing entry
 * 2. with `hash`, the SHA-256 and path of each file
 * 3. two lines for each symlink: its path and its target
 * 4. with `walk`, every path below `prefix`
 *
 * It starts one process per symlink, but none per file.
 */
export const probeSync = shellScript(
  'probe-sync',
  'probe',
  ['dest', 'prefix', 'entries', 'hash', 'walk'],
  `${expandHome}${findPath}
# Tests whether a path exists. A parent that is a file is no error here, because the entry for that parent reports it.
there() {
  if [ -e "$1" ] || [ -L "$1" ]; then return 0; fi
  above=\${1%/*}
  until [ -e "$above" ] || [ -L "$above" ]; do above=\${above%/*}; done
  if [ ! -d "$above" ] || [ -x "$above" ]; then return 1; fi
  printf '%s\\n' "permission denied: $root/\${above#./}" >&2
  exit 1
}
each() { printf '%s\\n' "$1" | tr '\\n' '\\000'; }
fs_expand "$dest"
root=$fs_path
printf '%s\\n' "\${HOME-}"
umask
fs_find "$root/." || { echo absent; exit 0; }
CDPATH='' cd -- "$root" || exit 1
echo there
found=$(printf '%s\\n' "$entries" | while IFS= read -r entry; do
  if [ -n "$entry" ] && there "./$entry"; then printf './%s\\n' "$entry"; fi
done) || exit 1
if [ -n "$found" ]; then each "$found" | xargs -0 stat -c '%f %s %Y,%u:%g %n' -- || exit 1; fi
echo
files=$(printf '%s\\n' "$found" | while IFS= read -r entry; do
  if [ -f "$entry" ] && [ ! -L "$entry" ]; then printf '%s\\n' "$entry"; fi
done)
if [ "$hash" = yes ] && [ -n "$files" ]; then each "$files" | xargs -0 sha256sum -- || exit 1; fi
echo
printf '%s\\n' "$found" | while IFS= read -r entry; do
  [ -L "$entry" ] || continue
  target=$(readlink -- "$entry")
  case $target in *'
'*) target=$(printf '%s' "$target" | tr '\\n' '\\001') ;; esac
  printf '%s\\n%s\\n' "$entry" "$target"
done
echo
[ "$walk" = yes ] || exit 0
[ -d "./$prefix" ] || exit 0
odd=$(find "./$prefix" -name '*
*') || exit 1
[ -z "$odd" ] || { printf '%s\\n' "delete cannot tell names with a line break apart: $odd" >&2; exit 1; }
find "./$prefix"`,
)

/** Creates the destination directory and its parents. */
export const makeRoot = shellScript(
  'make-sync-root',
  'apply',
  ['root', 'mask'],
  `umask "$mask"
mkdir -p -- "$root"`,
)

/**
 * Applies the sync changes. `temp` is an archive of the files, named 0, 1, … in the order of `files`, or '' if there are none.
 * The archive is fully extracted before the destination is touched. The script then removes conflicting paths (`clear`), puts
 * directories, files and links in place, sets modes, and deletes extraneous paths (`remove`). `links` has two lines per
 * symlink: its path and its target. `owners` and `modes` have a value and a path on each line.
 */
export const applySync = shellScript(
  'apply-sync',
  'apply',
  ['root', 'temp', 'sha', 'clear', 'folders', 'files', 'links', 'owners', 'modes', 'remove'],
  `${keepContext}${replacePath}${removeStaleTempFiles}${dropTempFiles}${removeStaleUploads}${reportDiskFull}fail() {
  printf '%s\\n' "$1" >&2
  exit 1
}
stage=''
trap 'fs_drop "$temp" "$stage"' EXIT
trap 'exit 129' HUP
trap 'exit 130' INT
trap 'exit 143' TERM
umask 077
CDPATH='' cd -- "$root" || exit 1
fs_sweep .
if [ -n "$temp" ]; then fs_parts "$temp"; fi
stage=$(mktemp -d ./.tsplay.XXXXXX) || exit 1
if [ -n "$temp" ]; then
  got=$(sha256sum <"$temp") || exit 1
  [ "\${got%% *}" = "$sha" ] || fail "not all of the files arrived: nothing was changed in $root"
  # For non-root users, BusyBox tar applies the umask despite -p. Clearing it is safe, as the staging directory is private.
  (umask 0 && exec tar -x -p -o -f "$temp" -C "$stage") >&2 || {
    why=$(fs_why "$stage/.why")
    fail "nothing was changed in $root\${why:+: $why}"
  }
  rm -f -- "$temp"
fi
gone() {
  printf '%s\\n' "$1" | while IFS= read -r path; do
    [ -z "$path" ] || rm -rf -- "./$path" || exit 1
  done
}
place() {
  if [ -d "$2" ] && [ ! -L "$2" ]; then fail "is a directory: $root/\${2#./}"; fi
  fs_keep "$1" "\${root%/}/\${2#./}" "$3" || exit 1
  fs_replace "$1" "$2" || exit 1
}
gone "$clear" || exit 1
printf '%s\\n' "$folders" | while IFS= read -r path; do
  [ -n "$path" ] || continue
  mkdir -p -- "./$path" || exit 1
  fs_new "./$path" "\${root%/}/$path" dir
done || exit 1
number=0
printf '%s\\n' "$files" | while IFS= read -r path; do
  [ -n "$path" ] || continue
  place "$stage/$number" "./$path" file
  number=$((number + 1))
done || exit 1
printf '%s\\n' "$links" | while IFS= read -r path && IFS= read -r target; do
  ln -s -- "$target" "$stage/link" || exit 1
  place "$stage/link" "./$path" lnk_file
done || exit 1
printf '%s\\n' "$owners" | while read -r ids path; do
  [ -z "$path" ] || chown -h -- "\${ids%:}" "./$path" || exit 1
done || exit 1
printf '%s\\n' "$modes" | while read -r mode path; do
  # With fewer than five digits, chmod would keep the setuid and setgid bits of a directory.
  [ -z "$path" ] || chmod -- "00$mode" "./$path" || exit 1
done || exit 1
gone "$remove"`,
)
