import type { Script } from '../transport.js'

const body = `# shellcheck disable=SC2086
uid=$(id -u "$user") && has=$(id -G "$user") || exit 1
pid=$$ owner=
while [ "$owner" != "$uid" ]; do
  [ "$pid" -gt 1 ] || exit 1
  while read -r key value others; do
    case $key in
      PPid:) parent=$value ;;
      # Ignore a process whose real and effective UIDs differ: sudo keeps the real UID of its caller, but has the groups of root.
      Uid:) case $others in "$value"[!0-9]*) owner=$value ;; *) owner= ;; esac ;;
      Gid:) group=$value ;;
      Groups:) had="$value $others" ;;
    esac
  done <"/proc/$pid/status" || exit 1
  pid=$parent
done
case " $had " in *" $group "*) ;; *) had="$had $group" ;; esac
set -- $had
count=$#
set -- $has
[ $# -eq "$count" ] || exit 1
for group; do
  case " $had " in *" $group "*) ;; *) exit 1 ;; esac
done`

/**
 * Returns a script that fails if the user's groups have changed since login. It reads the login's groups from the nearest
 * ancestor process owned by that user, because the script itself may run as a become user.
 */
export const sameGroups = (user: string): Script => ({ body, vars: { user } })
