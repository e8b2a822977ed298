import { shellScript } from '../../kit/script.js'
import { expandHome, findPath, hasAcl, newFileMode, printState, replacePath } from './fragments.js'
import { batchedPathProbe, type PathProbe } from './path-queries.js'
import { keepContext, setContext } from './selinux-context.js'
import { dropTempFiles } from './temp-files.js'

const fileFunctions = `${expandHome}${findPath}${printState}`

const vars = ['path', 'src', 'recurse', 'policy'] as const

const pathProbe: PathProbe = {
  vars,
  place: `fs_policy=$policy
fs_expand "$path"
path=$fs_path
[ "$path" = / ] || path=\${path%/}`,
  printResult: `printf '%s\\n' "\${HOME-}"
fs_state "$path" no no
if [ -L "$path" ]; then fs_state "$path" yes no; fi
if [ -n "$src" ]; then
  fs_expand "$src"
  case $fs_path in
    /*) ;;
    *) fs_path=\${path%/*}/$fs_path ;;
  esac
  fs_state "$fs_path" yes no
fi
if [ "$recurse" = content ] && [ -d "$path" ] && [ ! -L "$path" ] && [ -n "$(ls -A -- "$path")" ]; then
  echo 'not empty'
fi
if [ "$recurse" != no ] && [ "$recurse" != content ] && [ -d "$path" ]; then
  format='%f %u %g %U %G'
  if [ "$fs_selinux" = yes ]; then format="$format %C"; fi
  below=$(find "$path/" -exec stat -c "$format" -- {} + &&
    if [ "$recurse" = links ]; then find -L "$path/" ! -type l -exec stat -L -c "$format" -- {} +; fi) || exit 1
  printf '%s\\n' "$below" | sort -u
fi`,
}

const probePathScript = shellScript(
  'probe-path',
  'probe',
  vars,
  `${fileFunctions}
${pathProbe.place}
${pathProbe.printResult}`,
)

const batch = batchedPathProbe('probe-paths', pathProbe)

/**
 * Prints the state of a path, its link target and `src`, and the distinct modes and owners below the path. `src` is relative to
 * the link's directory. With `recurse` set to `content`, it reports only whether the directory is empty. With `links`, it also
 * follows the symlinks below the path.
 */
export const probePath: typeof probePathScript = (values) => ({ ...probePathScript(values), batch })

const setOwnership = `own() {
  if [ -n "$owner" ]; then chown -h -- "$owner" "$1" || exit 1; fi
  if [ -n "$group" ]; then chgrp -h -- "$group" "$1" || exit 1; fi
}
`

/**
 * `make DIRECTORY [PROVISIONAL]` creates a directory and its missing parents. As in Ansible, all of them get the owner, mode and
 * context. With PROVISIONAL `yes`, a directory that has inherited the setgid bit gets no chmod, which may clear it.
 */
export const makeParents = `${setOwnership}make() {
  [ -d "\${1:-/}" ] && return 0
  make "\${1%/*}"
  # Check again, because a path such as DIR/.. exists as soon as DIR is created.
  [ -d "$1" ] && return 0
  case $mode in [0-7]*) fs_mask=077 ;; *) fs_mask=$umask ;; esac
  if ! (umask "$fs_mask" && mkdir -- "$1"); then
    # Another host that shares the file system may have just created the directory.
    [ -d "$1" ] && [ ! -L "$1" ] && return 0
    exit 1
  fi
  # The uutils mkdir clears the setgid bit inherited from the parent directory, so restore it.
  if [ -z "$mode" ] && [ -g "\${1%/*}/" ] && [ ! -g "$1" ]; then chmod g+s -- "$1" || exit 1; fi
  fs_new "$1" "$1" dir
  own "$1"
  if [ -n "$mode" ] && { [ "\${2-}" != yes ] || [ ! -g "$1" ]; }; then chmod -- "$mode" "$1" || exit 1; fi
  fs_relabel -- "$1" || exit 1
}
`

export const makeDirectory = shellScript(
  'make-directory',
  'apply',
  ['path', 'mode', 'owner', 'group', 'label', 'umask'],
  `${fileFunctions}${keepContext}${setContext}${makeParents}
fs_expand "$path"
make "$fs_path"
fs_state "$fs_path" yes no`,
)

/**
 * Recursively sets the owner, group, mode and context. Symlinks keep their mode and are followed if `links` is `-L`. Each line
 * of `modes` has `d` or `f`, the old mode and the new mode, because chmod implementations disagree on symbolic modes.
 */
export const setRecursively = shellScript(
  'set-below',
  'apply',
  ['path', 'modes', 'owner', 'group', 'label', 'links'],
  `${fileFunctions}${setContext}
fs_expand "$path"
path=$fs_path
if [ -n "$owner" ]; then find "$path/" -exec chown -h -- "$owner" {} + || exit 1; fi
if [ -n "$group" ]; then find "$path/" -exec chgrp -h -- "$group" {} + || exit 1; fi
if [ "$links" = -L ]; then
  if [ -n "$owner" ]; then find -L "$path/" ! -type l -exec chown -- "$owner" {} + || exit 1; fi
  if [ -n "$group" ]; then find -L "$path/" ! -type l -exec chgrp -- "$group" {} + || exit 1; fi
fi
printf '%s\\n' "$modes" | while read -r kind old new; do
  case $kind in
    d) find "$links" "$path/" -type d -perm "$old" -exec chmod -- "$new" {} + || exit 1 ;;
    f) find "$links" "$path/" ! -type d ! -type l -perm "$old" -exec chmod -- "$new" {} + || exit 1 ;;
  esac
done || exit 1
fs_relabel -h -R -- "$path/" || exit 1
fs_state "$path" yes no`,
)

/** Removes a path recursively. A symlink is removed itself, not its target. */
export const removePath = shellScript(
  'remove-path',
  'apply',
  ['path'],
  `${expandHome}
fs_expand "$path"
case $fs_path in
  *[!/]*) ;;
  *) echo 'refusing to remove /' >&2; exit 1 ;;
esac
rm -rf -- "$fs_path"`,
)

/** Creates an empty file or updates the timestamps of an existing one. */
export const touchPath = shellScript(
  'touch-path',
  'apply',
  ['path', 'mode', 'owner', 'group', 'label', 'times', 'follow', 'umask', 'relative'],
  `${fileFunctions}${hasAcl}${newFileMode}${keepContext}${setContext}${setOwnership}
fs_expand "$path"
path=$fs_path
if [ "$follow" = yes ] && [ -L "$path" ] && [ -e "$path" ]; then path=$(readlink -f -- "$path") || exit 1; fi
if [ -e "$path" ]; then
  if [ -n "$times" ]; then touch "$times" -- "$path" || exit 1; fi
else
  umask 077
  set -C
  : >"$path" || exit 1
  trap 'rm -f -- "$path"' EXIT
  fs_new "$path" "$path" file
  if [ -n "$relative" ] && fs_has_acl "\${path%/*}/"; then mode=$(fs_new_mode "\${path%/*}" "$umask" "$relative") || exit 1; fi
fi
own "$path"
if [ -n "$mode" ]; then chmod -- "$mode" "$path" || exit 1; fi
fs_relabel -- "$path" || exit 1
trap - EXIT
fs_state "$path" yes no`,
)

/** Creates a symbolic or hard link under a temporary name and renames it into place. */
export const makeLink = shellScript(
  'make-link',
  'apply',
  ['path', 'src', 'kind', 'force', 'owner', 'group', 'label'],
  `${fileFunctions}${replacePath}${keepContext}${setContext}${dropTempFiles}${setOwnership}
fs_temp=''
trap 'fs_drop "$fs_temp"' EXIT
trap 'exit 143' HUP INT TERM
fs_expand "$path"
path=$fs_path
fs_expand "$src"
src=$fs_path
case $src in
  /*) real=$src ;;
  *) real=\${path%/*}/$src ;;
esac
if [ "$force" != yes ] && [ ! -e "$real" ]; then
  printf '%s\\n' "nothing is at $real; force: true makes a link to nothing" >&2
  exit 1
fi
if [ -d "$path" ] && [ ! -L "$path" ]; then
  [ "$force" = yes ] || { printf '%s\\n' "is a directory: $path" >&2; exit 1; }
  rmdir -- "$path" || exit 1
fi
name=$(mktemp -u "\${path%/*}/.tsplay.XXXXXX") || exit 1
if [ "$kind" = hard ]; then ln -- "$(readlink -f -- "$real")" "$name" || exit 1; else ln -s -- "$src" "$name" || exit 1; fi
fs_temp=$name
own "$name"
if [ "$kind" != hard ]; then fs_keep "$name" "$path" lnk_file || exit 1; fi
fs_relabel -h -- "$name" || exit 1
fs_replace "$name" "$path" || exit 1
fs_temp=''
fs_state "$path" no no`,
)

/** Sets timestamps. `atime` and `mtime` are each `now`, a `touch -t` timestamp, or '' to keep the current value. */
export const setTimes = shellScript(
  'set-times',
  'apply',
  ['path', 'atime', 'mtime', 'follow', 'recurse'],
  `set_time() {
  case $2 in
    '') return 0 ;;
    now) set -- "$1" ;;
    *) set -- "$1" -t "$2" ;;
  esac
  case $recurse in
    yes) find "$path/" -depth -exec touch -h "$@" -- {} + ;;
    -*) find "$recurse" "$path/" -depth -exec touch "$@" -- {} + ;;
  esac || return 1
  if [ "$follow" = yes ]; then touch "$@" -- "$path"; else touch -h "$@" -- "$path"; fi
}
if [ "$atime" = "$mtime" ]; then set_time -c "$atime"; else set_time -cm "$mtime" && set_time -ca "$atime"; fi`,
)
