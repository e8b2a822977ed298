import { listTemplate } from '../../../transport/session/leftovers.js'
import { sharedFunctions } from '../../../transport/session/shared-functions.js'

/**
 * `fs_sweep DIRECTORY`: removes temporary files of writers that were interrupted (the power failed, their shell was killed), if
 * they are an hour old: nobody writes to them any more. Costs no process if there are none.
 */
export const removeStaleTempFiles = sharedFunctions(`fs_sweep() {
  for fs_old in "$1"/.tsplay.*; do
    # The lock of a run, which may be older.
    case $fs_old in */.tsplay.lock) continue ;; esac
    if [ -e "$fs_old" ]; then
      find "$fs_old" -prune -user "$(id -u)" -mmin +60 -exec rm -rf -- {} + 2>/dev/null || :
    fi
  done
}
`)

/**
 * `fs_drop PATH…`: removes temporary files and directories. What a read-only file system keeps is listed for the next run, which
 * removes it.
 */
export const dropTempFiles = sharedFunctions(`fs_drop() {
  for fs_left do
    if [ -z "$fs_left" ] || rm -rf -- "$fs_left"; then continue; fi
    case $fs_left in /*) ;; *) fs_left=$PWD/$fs_left ;; esac
    fs_list=$(mktemp ${listTemplate}) && printf '\\n%s\\n' "$fs_left" >"$fs_list"
  done
}
`)

/**
 * `fs_why FILE`: why no more can be written to a file, in the system's words (\`No space left on device\`, \`Disk quota
 * exceeded\`); nothing if it can. Not every shell’s printf, not every curl and not busybox’s head tells. `fs_unwritten FILE FOLDER` ends the
 * script with it.
 */
export const reportDiskFull = sharedFunctions(`fs_why() {
  fs_said=$(head -c 1048576 /dev/zero 2>/dev/null | cat 2>&1 >>"$1") && return 0
  printf '%s' "\${fs_said##*: }"
}
fs_unwritten() {
  fs_reason=$(fs_why "$1")
  printf '%s\\n' "could not write to $2\${fs_reason:+: $fs_reason}" >&2
  exit 1
}
`)
