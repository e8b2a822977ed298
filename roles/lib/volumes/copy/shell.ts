import { posix } from 'node:path'
import type { Directory } from '../provisioned.js'

/*
 * A copy has two passes. The first takes the whole directory while it is in use, and the second what has changed since.
 * Their lists stay on the hosts, in a work directory beside the volume:
 *   before, now   the entries with their inodes and change times, before the first pass and at the second
 *   names         the type and the path of each entry at the second pass
 *   changed       the paths that the second pass takes
 *   verified      the files whose checksums were equal after the first pass
 *   data          the copy, until it takes the place of the volume
 *   old, placed   what was in that place, and the mark that lets an undo remove the copy again
 */

/** Returns the variables of a script. A backup has its own work directory, because a move may be unfinished. */
export const valuesOf = ({ name, path }: Directory, purpose: 'move' | 'backup' = 'move') => ({
  path,
  work: `${posix.dirname(path)}/.tsplay-${purpose}-${name}`,
})

export const strict = 'set -eu\numask 077\n'

/** As with the provisioner of k3s, only root can enter the directory of all volumes. */
export const parentFunction = `make_parent() {
  # shellcheck disable=SC2174
  (umask 022 && mkdir -p -m 700 -- "\${1%/*}")
}
`

/** Only these options keep holes, attributes, ACLs and fractions of seconds. */
export const tarFunction = `gnu_tar() {
  timeout "\${time_limit:-0}" tar --blocking-factor=256 --numeric-owner --xattrs --xattrs-include='*' --acls "$@"
}
`

/** tar skips sockets, so no list has them. */
export const listFunction = `list_entries() {
  find . ! -type s "$@" -printf '<%i> %y %n %C@ %p\\0'
}
`

/**
 * Writes `now`, `names` and `changed`. A comparison of two lists finds the files of a renamed directory, which tar's incremental
 * mode and a search by time miss. All hard links of a changed file count, each parent, and every symbolic link: see `applyChanges`.
 */
export const changesFunction = `${listFunction}find_changes() {
  list_entries -true >"$work/now"
  sort -z -T "$work" -o "$work/now" "$work/now"
  comm -z -13 "$work/before" "$work/now" >"$work/new"
  sed -znE 's/^(<[0-9]+>) [^d] ([2-9]|[0-9]{2,}) .*/\\1/p' "$work/new" | tr '\\0' '\\n' >"$work/inodes"
  cut -z -d ' ' -f 2,5- "$work/now" | sort -z -T "$work" >"$work/names"
  {
    printf '.\\0'
    { cat "$work/new"; grep -azFf "$work/inodes" "$work/now" || :; } | cut -z -d ' ' -f 5-
    sed -zn 's/^l //p' "$work/names"
    [ ! -e "$work/verified" ] || sed -zn 's/^f //p' "$work/names" | comm -z -23 - "$work/verified"
  } | sed -z 'p; s|/[^/]*$||' | sort -zu -T "$work" >"$work/changed"
}
`

export const packFunction = `${tarFunction}pack_changes() {
  gnu_tar -c -f - --format=posix --sparse --no-recursion --no-unquote --null -T "$work/changed"
}
`

export const changedFilesFunction = `changed_files() {
  sed -z 's/^/f /' "$work/changed" | comm -z -12 - "$work/names" | cut -z -c 3-
}
`

/**
 * Prints the processes that can write to a directory through a mount, as a container does. It leaves out the mounts of the kubelet,
 * which a privileged pod may see too.
 */
export const usersFunction = `users_of() {
  place=$(readlink -f -- "$1" | sed 's/\\\\/\\\\134/g; s/ /\\\\040/g') awk 'BEGIN {
    place = ENVIRON["place"]
    while ((getline <"/proc/self/mountinfo") > 0) {
      point = $5 == "/" ? "" : $5
      if (index(place "/", point "/") != 1 || length(point) < best) continue
      best = length(point)
      device = $3
      root = ($4 == "/" ? "" : $4) substr(place, best + 1)
    }
    for (i = 1; i < ARGC; i++) {
      while ((getline <ARGV[i]) > 0) {
        if ($3 != device || index($4 "/", root "/") != 1 || $6 !~ /^rw/ || index($5, "/volumes/kubernetes.io~") || index($5, "/volume-subpaths/")) continue
        if (best == length(place) && index($5, place)) continue
        split(ARGV[i], parts, "/")
        print parts[3]
        break
      }
      close(ARGV[i])
    }
  }' /proc/[0-9]*/mountinfo
}
`
