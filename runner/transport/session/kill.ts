import type { Script } from '../transport.js'

/**
 * Kills a script's process tree: TERM first, so that traps can clean up, then KILL after 3 seconds. `parent` is the
 * persistent shell and `child` is the script's subshell. If `child` has a different parent, its pid was reused, and nothing
 * is killed. With `whole`, the persistent shell gets HUP first, so that it skips its queued scripts, removes its uploads
 * and exits. Processes are identified by pid and start time. Requires only /proc and sh.
 */
const killBody = `look() {
  text=
  { while read -r line; do text="$text $line"; done <"/proc/$1/stat"; } 2>/dev/null
  # shellcheck disable=SC2086
  set -- \${text##*) }
  case "\${1-Z}" in Z | X) return 1 ;; esac
  ppid=$2
  start=\${20}
}
# Finds all descendants of the given processes. A kernel without CONFIG_PROC_CHILDREN does not list children, so the
# fallback reads the parent of every process.
tree() {
  wanted=" $* "
  found=
  below=children
  [ -r "/proc/$$/task/$$/children" ] || { below=listed && table=$(list); }
  grew=1
  while [ "$grew" = 1 ]; do
    grew=0
    # shellcheck disable=SC2086
    for pid in $($below $wanted); do
      case "$wanted" in *" $pid "*) continue ;; esac
      wanted="$wanted$pid "
      grew=1
      look "$pid" && found="$found $pid/$start"
    done
  done
}
children() {
  for pid; do
    for thread in "/proc/$pid/task"/*; do
      line=
      read -r line <"$thread/children"
      echo "$line"
    done
  done 2>/dev/null
}
list() {
  for folder in /proc/[0-9]*; do
    look "\${folder#/proc/}" && echo "\${folder#/proc/} $ppid"
  done
}
listed() {
  while read -r pid ppid; do
    case " $* " in *" $ppid "*) echo "$pid" ;; esac
  done <<END
$table
END
}
strike() {
  left=
  pids=
  for victim in $victims; do
    pid=\${victim%/*}
    if ! look "$pid" || [ "$start" != "\${victim#*/}" ]; then continue; fi
    left="$left $victim"
    pids="$pids $pid"
    kill -"$1" "$pid" 2>/dev/null
  done
}
# Waits up to $1 tenths of a second for all target processes to exit.
gone() {
  tenths=$1
  while :; do
    strike 0
    [ -n "$left" ] || return 0
    [ "$tenths" -gt 0 ] || return 1
    # Some versions of sleep accept whole seconds only.
    if sleep 0.1 2>/dev/null; then tenths=$((tenths - 1)); else
      sleep 1
      tenths=$((tenths - 10))
    fi
  done
}
shell=
if [ "$whole" = 1 ]; then
  look "$parent" && shell=$parent/$start
  tree "$parent"
  victims=$found
  kill -HUP "$parent" 2>/dev/null
else
  if ! look "$child" || [ "$ppid" != "$parent" ]; then exit 0; fi
  mine=$child/$start
  tree "$child"
  victims="$mine $found"
fi
strike TERM
if ! gone 30; then
  # shellcheck disable=SC2086
  tree $pids
  victims="$victims $found"
  strike KILL
  gone 10 || exit 1
fi
victims=$shell
gone 20 && exit 0
strike KILL
gone 10
`

/** The processes to kill: the subshell `child`, or, if `child` is null, the persistent shell and all its descendants. */
export interface KillTarget {
  readonly parent: number
  readonly child: number | null
}

export function killScript({ parent, child }: KillTarget): Script {
  return {
    body: killBody,
    vars: { parent: String(parent), child: String(child ?? 0), whole: child === null ? '1' : '0' },
  }
}
