import { quoteLatin1 } from '../quote.js'

/**
 * Lists of files to be removed. A file cannot be removed from a file system that has become read-only, nor by a host without
 * power: the next run does it. So the lists outlast a reboot, and are seldom on the same file system.
 */
export const listTemplate = '/var/tmp/.tsplay-left.XXXXXXXXXX'

/** An upload whose name ends like this stays where it is until the shell ends. All others are soon moved to their places. */
export const lastingSuffix = '.lasting'

const lists = listTemplate.replace(/X+$/, '*')

/**
 * sh: a kept shell removes its uploads when it ends, however that comes about, and lists them while it lives.
 * - `tsplay_note`: writes the list, after `tsplay_parts` has changed: quoted words.
 * - `tsplay_sweep`: removes what is in the lists of shells that have ended. The first line of a list has the shell and when that
 *   began; other users' lists are ignored.
 */
export const leftoverFunctions = `tsplay_parts=
tsplay_list=
tsplay_born() {
  {
    IFS= read -r tsplay_stat
  } 2>/dev/null <"/proc/$1/stat" || return 0
  # shellcheck disable=SC2086
  set -- \${tsplay_stat##*) }
  printf '%s' "\${20}"
}
tsplay_note() {
  if [ -z "$tsplay_list" ]; then
    tsplay_list=$(mktemp ${listTemplate} 2>/dev/null) || return 0
    tsplay_self="$$ $(tsplay_born "$$")"
  fi
  eval "set -- $tsplay_parts"
  printf '%s\\n' "$tsplay_self" "$@" 2>/dev/null >"$tsplay_list"
}
tsplay_sweep() {
  for tsplay_old in ${lists}; do
    [ -n "$(find "$tsplay_old" -prune -type f -user "$(id -u)")" ] || continue
    {
      read -r tsplay_pid tsplay_since
      if [ -n "$tsplay_pid" ] && kill -0 "$tsplay_pid" && [ "$(tsplay_born "$tsplay_pid")" = "$tsplay_since" ]; then
        continue
      fi
      tsplay_stays=
      while IFS= read -r tsplay_part; do
        case /\${tsplay_part##*/} in
          /.tsplay.lock) ;;
          /.tsplay.*) rm -rf -- "$tsplay_part" || tsplay_stays=yes ;;
        esac
      done
    } <"$tsplay_old"
    [ -n "$tsplay_stays" ] || rm -f -- "$tsplay_old"
  done
}
trap '[ -z "$tsplay_parts$tsplay_list" ] || { eval "rm -f -- $tsplay_parts" && rm -f -- "$tsplay_list"; }' EXIT
`

/** Removes what earlier runs could not, beside the run: a disk that hangs holds nothing up. Costs no process if there is nothing. */
export const sweep = `for tsplay_old in ${lists}; do
  if [ -f "$tsplay_old" ]; then
    tsplay_sweep </dev/null >/dev/null 2>&1 &
    break
  fi
done
`

/** Files that the shell removes when it ends. */
export function renderParts(paths: Iterable<string>): Buffer {
  const words = [...paths].map(quoteLatin1).join(' ')
  return Buffer.from(`tsplay_parts=${quoteLatin1(Buffer.from(words, 'latin1'))}\ntsplay_note\n`, 'latin1')
}
