import { sharedFunctions } from '../../../transport/session/shared-functions.js'
import { changedExit } from '../../kit/outcome.js'

/**
 * `fs_inherit OLD NEW`: gives a new file, which will take the place of an old one, the ACL and the extended attributes of that,
 * as Ansible does. At no moment can anybody read the new file who is not allowed to: its ACL comes from an empty file whose mask
 * lets nobody in. Only GNU's cp copies attributes alone; on other hosts `getfacl` does it where there is one.
 *
 * `fs_inherit_all OLD NEW`: with its mode, too, for a file whose mode stays: those who may read the old one may read the new one.
 */
export const inheritAttributes = sharedFunctions(`fs_inherit_all() {
  if [ ! -f "$1" ] || [ -L "$1" ]; then return 0; fi
  cp --attributes-only --preserve=mode,xattr -- "$1" "$2" 2>/dev/null || fs_inherit "$1" "$2"
}
fs_inherit() {
  if [ ! -f "$1" ] || [ -L "$1" ]; then return 0; fi
  if cp --attributes-only --preserve=xattr -- "$1" "$2" 2>/dev/null; then
    case $(ls -ld -- "$1") in ??????????+*) ;; *) return 0 ;; esac
    fs_bare=$(mktemp "\${2%/*}/.tsplay.XXXXXX") || return 1
    cp --attributes-only --preserve=mode -- "$1" "$fs_bare" && chmod 600 -- "$fs_bare" &&
      cp --attributes-only --preserve=mode -- "$fs_bare" "$2"
    set -- $?
    rm -f -- "$fs_bare"
    return "$1"
  fi
  command -v getfacl >/dev/null 2>&1 || return 0
  fs_acl=$(getfacl -cp -- "$1" 2>/dev/null) || return 0
  case $fs_acl in *mask::*) ;; *) return 0 ;; esac
  printf '%s\\n' "$fs_acl" | sed -e 's/^mask::.*/mask::---/' -e 's/^other::.*/other::---/' | setfacl --set-file=- -- "$2"
}
`)

/**
 * `fs_take NEW FILE EXPECT BACKUP`: a new file takes the name of another. EXPECT is the SHA-256 of what was read there, `absent`,
 * or '' for whatever there is: a file that has changed since stays. The last look at it and the rename are one step for all who
 * edit files of that directory. With BACKUP `yes`, the old file is copied first, and `fs_saved` is the path of the copy: it is
 * named as Ansible's are, and a second copy within a second gets another number, not the place of the first.
 */
export const takePlace = sharedFunctions(`fs_saved=''
fs_backup() {
  fs_number=$$
  fs_now=$(date +%Y-%m-%d@%H:%M:%S)
  while [ -e "$1.$fs_number.$fs_now~" ]; do fs_number=$((fs_number + 1)); done
  fs_saved=$1.$fs_number.$fs_now~
  cp -p -- "$1" "$fs_saved" || { rm -f -- "$fs_saved"; return 1; }
}
fs_is_same() {
  case $2 in
    '') return 0 ;;
    absent) [ ! -e "$1" ] && [ ! -L "$1" ] && return 0 ;;
    *)
      fs_now=$(sha256sum <"$1") || fs_now=''
      [ "\${fs_now%% *}" = "$2" ] && return 0
      ;;
  esac
  printf '%s\\n' "$1 has changed since it was read" >&2
  return ${changedExit}
}
fs_rename() {
  fs_is_same "$2" "$3" || return $?
  # What is written again as it is needs no copy.
  if [ "$4" = yes ] && [ -f "$2" ] && ! cmp -s -- "$1" "$2"; then fs_backup "$2" || return 1; fi
  mv -f -- "$1" "$2"
}
fs_take() {
  fs_dir=\${2%/*}
  if [ -n "$3" ] && [ -r "\${fs_dir:-/}" ] && command -v flock >/dev/null 2>&1; then
    { flock -w 60 9 2>/dev/null || :; fs_rename "$@"; } 9<"\${fs_dir:-/}"
  else
    fs_rename "$@"
  fi
}
`)
