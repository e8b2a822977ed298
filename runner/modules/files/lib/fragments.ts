import { sharedFunctions } from '../../../transport/session/shared-functions.js'
import { contextFunction } from './selinux-context.js'

/**
 * Shell functions shared by the file scripts. Their variables are prefixed with `fs_`.
 * They use `stat -c`, `mktemp`, `sha256sum` and `readlink`, which both coreutils and busybox provide.
 */

/** `fs_expand PATH` sets fs_path, expanding `~/` to the home directory of the user running the script. */
export const expandPath = sharedFunctions(`fs_expand() {
  # shellcheck disable=SC2088 # matches a literal tilde
  case $1 in
    '~' | '~/'*) fs_path=\${HOME:?}\${1#?} ;;
    *) fs_path=$1 ;;
  esac
}
`)

/** Defines `fs_expand` and selects the C locale, so that programs print English messages. */
export const expandHome = `LC_ALL=C
export LC_ALL
${expandPath}`

/**
 * `fs_find PATH` returns 0 if the path exists, even as a dangling symlink. Otherwise it returns 1 and sets fs_parent to `yes` or
 * `no`, depending on whether the parent directory exists. If a directory is not searchable, the script exits with an error
 * instead of reporting the path as absent.
 */
export const findPath = sharedFunctions(`# shellcheck disable=SC2034 # not every script reads fs_parent
fs_find() {
  if [ -e "$1" ] || [ -L "$1" ]; then return 0; fi
  fs_parent=yes
  fs_dir=\${1%/*}
  until [ -d "\${fs_dir:-/}" ]; do
    if [ -e "$fs_dir" ] || [ -L "$fs_dir" ]; then
      printf '%s\\n' "not a directory: $fs_dir" >&2
      exit 1
    fi
    fs_parent=no
    fs_dir=\${fs_dir%/*}
  done
  [ -x "\${fs_dir:-/}" ] && return 1
  printf '%s\\n' "permission denied: \${fs_dir:-/}" >&2
  exit 1
}
`)

/**
 * `fs_replace FROM TO` renames FROM over TO. If TO is a symlink to a directory, a plain `mv` would move into that directory, so
 * it uses `-T`. Old busybox versions lack `-T`; only there is TO removed first, which is not atomic.
 */
export const replacePath = sharedFunctions(`fs_replace() {
  if [ ! -L "$2" ] || [ ! -d "$2" ]; then mv -f -- "$1" "$2"
  else mv -f -T -- "$1" "$2" 2>/dev/null || { rm -f -- "$2" && mv -f -- "$1" "$2"; }
  fi
}
`)

/**
 * `fs_quick FILE` sets fs_sum to the SHA-256 computed by openssl, or to '' if openssl is unavailable. openssl starts more slowly
 * than `sha256sum`, but uses the CPU's SHA instructions, which most builds of `sha256sum` do not. It hashes a k3s binary in a
 * fifth of the time.
 */
const quickSum = sharedFunctions(`fs_quick() {
  fs_sum=''
  command -v openssl >/dev/null 2>&1 || return 0
  fs_sum=$(openssl dgst -sha256 -r "$1" 2>/dev/null) || fs_sum=''
  fs_sum=\${fs_sum%% *}
}
`)

/**
 * `fs_state PATH FOLLOW HASH` prints a path's state in the format that state.ts parses, and sets fs_file to `yes` for a regular
 * file. With HASH `yes`, it prints the file's SHA-256 and stores it in fs_sha. With HASH `shown`, it only prints it, which saves
 * a process. Set fs_large to `yes` if the file is probably large. Callers may put precomputed `stat` and `sha256sum` results
 * in fs_stat and fs_sum, which are used once and then cleared.
 */
export const printState = sharedFunctions(`${contextFunction}${quickSum}fs_format='there
%f %a %u %g %s %Y %h %i %d %X %Z
%U
%G'
fs_stat=''
fs_sum=''
fs_large=no
fs_state() {
  fs_sha=''
  fs_file=no
  if ! fs_find "$1"; then
    printf 'absent\\nparent=%s\\numask=' "$fs_parent"
    umask
    printf '\\n'
    return 0
  fi
  if [ -n "$fs_stat" ]; then
    printf '%s\\n' "$fs_stat"
    fs_stat=''
  elif [ "$2" = yes ] && [ -e "$1" ]; then
    stat -L -c "$fs_format" -- "$1" || exit 1
  else
    stat -c "$fs_format" -- "$1" || exit 1
  fi
  if [ -f "$1" ] && { [ "$2" = yes ] || [ ! -L "$1" ]; }; then fs_file=yes; fi
  case $fs_large:$fs_file:$3 in
    yes:yes:no) ;;
    yes:yes:*) fs_quick "$1" ;;
  esac
  case $fs_file:$3:$fs_sum in
    yes:no:* | no:*) ;;
    yes:*:?*)
      fs_sha=$fs_sum
      fs_sum=''
      printf '%s  -\\n' "$fs_sha"
      ;;
    yes:shown:) sha256sum <"$1" || exit 1 ;;
    yes:yes:)
      fs_sha=$(sha256sum <"$1") || exit 1
      printf '%s\\n' "$fs_sha"
      fs_sha=\${fs_sha%% *}
      ;;
  esac
  if [ -L "$1" ]; then
    fs_target=$(readlink -- "$1" && echo .) || exit 1
    fs_target=\${fs_target%'
.'}
    case $fs_target in
      *'
'*) printf '%s\\n' "$fs_target" | sed '1s/^/link=/;2,$s/^/more=/' ;;
      *) printf 'link=%s\\n' "$fs_target" ;;
    esac
    [ -d "$1" ] && printf 'todir\\n'
  fi
  fs_context "$1" "$2"
  printf 'umask='
  umask
  printf '\\n'
}
`)

/** `fs_has_acl PATH` tests whether a file or directory has an ACL or a default ACL. The `ls` of busybox shows none. */
export const hasAcl = sharedFunctions(`fs_has_acl() {
  case $(ls -Lld -- "$1") in ??????????+*) ;; *) return 1 ;; esac
}
`)

/**
 * `fs_new_mode DIRECTORY UMASK SYMBOLIC` prints the mode of a new file after a symbolic chmod. It creates an empty file to find
 * out, because a default ACL overrides the umask.
 */
export const newFileMode = sharedFunctions(`fs_new_mode() {
  fs_trial=$(mktemp -d "$1/.tsplay.XXXXXX") || return 1
  (umask "$2" && true >"$fs_trial/file" && chmod -- "$3" "$fs_trial/file" && stat -c %a -- "$fs_trial/file")
  set -- $?
  rm -rf -- "$fs_trial"
  return "$1"
}
`)
