import { quoteLatin1 } from '../quote.js'

/**
 * The mktemp template for lists of files to remove. If a file system turns read-only or the host loses power, the next run
 * must remove the files. /var/tmp survives a reboot and is rarely on the same file system as the listed files.
 */
export const listTemplate = '/var/tmp/.tsplay-left.XXXXXXXXXX'

/** Marks an upload that stays in place until the shell exits. Other uploads are moved to their destination right away. */
export const persistentSuffix = '.lasting'

const listGlob = listTemplate.replace(/X+$/, '*')

/**
 * Shell functions that track uploads. A persistent shell lists its uploads in a file and removes them on any exit.
 * - `tsplay_note` rewrites the list. Call it after changing `tsplay_parts`, which contains the quoted paths.
 * - `tsplay_sweep` removes the files listed by shells that have exited. The first line of a list has the shell's pid and
 *   start time. Lists owned by other users are ignored.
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
  for tsplay_old in ${listGlob}; do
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

/** Removes files left by earlier runs. Runs in the background, so a hung disk blocks nothing, and forks only if a list exists. */
export const staleFileCleanup = `for tsplay_old in ${listGlob}; do
  if [ -f "$tsplay_old" ]; then
    tsplay_sweep </dev/null >/dev/null 2>&1 &
    break
  fi
done
`

/** Renders the command that sets the files to remove when the shell exits. */
export function renderCleanupList(paths: Iterable<string>): Buffer {
  const words = [...paths].map(quoteLatin1).join(' ')
  return Buffer.from(`tsplay_parts=${quoteLatin1(Buffer.from(words, 'latin1'))}\ntsplay_note\n`, 'latin1')
}
