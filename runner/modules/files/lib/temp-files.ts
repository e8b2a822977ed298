import { listTemplate } from '../../../transport/session/leftovers.js'
import { sharedFunctions } from '../../../transport/session/shared-functions.js'

/**
 * `fs_sweep DIRECTORY` removes temporary files left by interrupted writes, such as after a power failure or a killed shell.
 * Only files older than an hour are considered abandoned. It starts no process if there are no temporary files.
 */
export const removeStaleTempFiles = sharedFunctions(`fs_sweep() {
  for fs_old in "$1"/.tsplay.*; do
    # Keep the host lock, because a run may hold it for longer than the age limit.
    case $fs_old in */.tsplay.lock) continue ;; esac
    if [ -e "$fs_old" ]; then
      find "$fs_old" -prune -user "$(id -u)" -mmin +60 -exec rm -rf -- {} + 2>/dev/null || :
    fi
  done
}
`)

/**
 * `fs_drop PATH…` removes temporary files and directories. Paths that cannot be removed, as on a read-only file system, are
 * recorded for the next run to remove.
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
 * `fs_why FILE` prints the system error that prevents writing to a file, such as `No space left on device`, or nothing if
 * writing works. It is needed because some versions of printf and curl, and busybox head, do not report the error.
 * `fs_unwritten FILE FOLDER` exits the script with that error.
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
