import { sharedFunctions } from '../../../transport/session/shared-functions.js'
import { changedExit } from '../../kit/outcome.js'
import { hasAcl } from './fragments.js'

/**
 * `fs_inherit OLD NEW` copies the ACL and extended attributes of a file to its replacement, as Ansible does. The ACL is copied
 * through an empty file whose mask denies all access, so that the new file is never readable by unauthorized users. Only GNU cp
 * can copy attributes without content; other hosts use `getfacl` if it is installed. Entries from the directory's default ACL go.
 *
 * `fs_inherit_all OLD NEW` also copies the mode. Use it if the mode does not change, as it then grants no extra access. Both need `replaceFile`.
 */
export const inheritAttributes = sharedFunctions(`fs_inherit_all() {
  if [ ! -f "$1" ] || [ -L "$1" ]; then return 0; fi
  fs_private "$2"
  cp --attributes-only --preserve=mode,xattr -- "$1" "$2" 2>/dev/null || fs_inherit "$1" "$2"
}
fs_inherit() {
  if [ ! -f "$1" ] || [ -L "$1" ]; then return 0; fi
  if cp --attributes-only --preserve=xattr -- "$1" "$2" 2>/dev/null; then
    case $(ls -ld -- "$1" "$2") in ??????????+* | *'
'??????????+*) ;; *) return 0 ;; esac
    fs_bare=$(mktemp "\${2%/*}/.tsplay.XXXXXX") || return 1
    fs_private "$fs_bare" "$2"
    cp --attributes-only --preserve=mode -- "$1" "$fs_bare" && chmod 600 -- "$fs_bare" &&
      cp --attributes-only --preserve=mode -- "$fs_bare" "$2"
    set -- $?
    rm -f -- "$fs_bare"
    return "$1"
  fi
  command -v getfacl >/dev/null 2>&1 || return 0
  fs_acl=$(getfacl -cp -- "$1" 2>/dev/null) || return 0
  case $fs_acl$(getfacl -cp -- "$2" 2>/dev/null) in *mask::*) ;; *) return 0 ;; esac
  printf '%s\\n' "$fs_acl" | sed -e 's/^mask::.*/mask::---/' -e 's/^other::.*/other::---/' | setfacl --set-file=- -- "$2"
}
`)

/**
 * `fs_take NEW FILE EXPECT BACKUP` renames NEW over FILE, unless FILE has changed since the probe. EXPECT is the probed SHA-256,
 * `absent`, or '' to skip the check. A lock on the directory makes the check and the rename atomic among concurrent editors.
 * With BACKUP `yes`, the old file is copied first and `fs_saved` is set to the copy's path. Backups are named as in Ansible,
 * with the ID of a new process, so that their names sort by age.
 * If `fs_link` is set, the backup is named after that path. With `fs_inherits`, the backup of a file without an ACL inherits
 * the directory's default ACL, as in Ansible.
 *
 * `fs_private FILE…` removes the inherited ACL of new files. The cp of coreutils 9.7 keeps it if its source has none.
 */
export const replaceFile = sharedFunctions(`${hasAcl}fs_saved='' fs_link='' fs_inherits=no
fs_private() {
  ! command -v setfacl >/dev/null 2>&1 || setfacl --set u::rw,g::-,o::- -- "$@" 2>/dev/null || :
}
fs_copy_inheriting() {
  fs_copy=$(mktemp "\${2%/*}/.tsplay.XXXXXX") || return 1
  cp --preserve=ownership,timestamps -- "$1" "$fs_copy" && chmod --reference="$1" -- "$fs_copy" && mv -- "$fs_copy" "$2" && return 0
  rm -f -- "$fs_copy"
  return 1
}
fs_backup() {
  fs_number=$(sh -c 'echo $$')
  fs_now=$(date +%Y-%m-%d@%H:%M:%S)
  while [ -e "$1.$fs_number.$fs_now~" ]; do fs_number=$((fs_number + 1)); done
  fs_saved=$1.$fs_number.$fs_now~
  if [ "$fs_inherits" = yes ] && fs_has_acl "\${1%/*}/" && ! fs_has_acl "$1"; then fs_copy_inheriting "$1" "$fs_saved"
  else
    (umask 077 && set -C && : >"$fs_saved") || return 1
    fs_private "$fs_saved"
    cp -p -- "$1" "$fs_saved" || { rm -f -- "$fs_saved"; return 1; }
  fi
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
  # Skip the backup if the content is unchanged.
  if [ "$4" = yes ] && [ -f "$2" ] && { [ -L "$2" ] || ! cmp -s -- "$1" "$2"; }; then fs_backup "\${fs_link:-$2}" || return 1; fi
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
