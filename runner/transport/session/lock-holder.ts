import { hash } from 'node:crypto'
import { readFileSync, readlinkSync } from 'node:fs'
import { hostname, networkInterfaces } from 'node:os'
import type { Script } from '../transport.js'

/** The controller process of the run that holds a host's lock. */
export interface LockHolder {
  /** The pid, or 0 if the process runs on another machine. */
  readonly pid: number
  /** The start time of the run, in ms. */
  readonly startedAt: number
}

/**
 * Shell functions that inspect and kill the shell that holds a lock. If its connection is dead, that shell would otherwise
 * keep the lock until TCP times out after two hours.
 * - `tsplay_silence PID` prints the seconds since its connection last received data. Prints nothing if `ss` is missing or
 *   the connection is not found.
 * - `tsplay_busy PID` succeeds if the shell is running a command.
 * - `tsplay_release PID FILE LIMIT UNKNOWN` kills the shell after LIMIT seconds of silence. UNKNOWN is the silence to assume
 *   if it cannot be measured. A busy shell exits after its command. Only a process that has the lock file open is signalled.
 * - `tsplay_place` sets `tsplay_folder`, if empty, to the user's lock directory: /run for root, otherwise a private directory
 *   in /tmp. /run/user/UID is only the fallback, because become users have it temporarily or not at all.
 */
export const lockHolderFunctions = `tsplay_place() {
  tsplay_folder=\${tsplay_folder:-$TSPLAY_LOCK_DIR}
  [ -z "$tsplay_folder" ] || return 0
  tsplay_folder=/run
  tsplay_uid=$(id -u)
  [ "$tsplay_uid" != 0 ] || return 0
  tsplay_folder=/tmp/.tsplay-$tsplay_uid
  [ -n "$(find "$tsplay_folder" -prune -type d -user "$tsplay_uid" 2>/dev/null)" ] ||
    tsplay_folder=\${XDG_RUNTIME_DIR:-/run/user/$tsplay_uid}
}
tsplay_silence() (
  pid=$1
  for level in 1 2 3 4 5 6 7 8; do
    connection=$({ tr '\\000' '\\n' <"/proc/$pid/environ" | sed -n 's/^SSH_CONNECTION=//p'; } 2>/dev/null)
    [ -z "$connection" ] || break
    pid=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$pid/status" 2>/dev/null)
    [ "\${pid:-0}" -gt 1 ] && [ "$level" -lt 8 ] || exit 0
  done
  # shellcheck disable=SC2086
  set -- $connection
  [ $# = 4 ] || exit 0
  ss -Htni "sport = :$4 and dport = :$2" 2>/dev/null | tr ' ' '\\n' | {
    least=
    while IFS=: read -r name ms; do
      case $name in lastrcv | lastack) [ "\${least:-$ms}" -lt "$ms" ] || least=$ms ;; esac
    done
    [ -z "$least" ] || echo "$((least / 1000))"
  }
)
tsplay_busy() {
  [ -n "$(cat /proc/[0-9]*/status 2>/dev/null | sed -n "s/^PPid:[[:space:]]*$1\\$/busy/p")" ]
}
tsplay_release() (
  [ "$(readlink "/proc/$1/fd/9" 2>/dev/null)" = "$2" ] || exit 1
  silent=$(tsplay_silence "$1")
  [ "\${silent:-$4}" -ge "$3" ] || exit 1
  if tsplay_busy "$1"; then kill -HUP "$1"; else kill -KILL "$1"; fi 2>/dev/null
)
`

/** A connection that is silent for this many seconds is presumed dead. Keepalives are sent every 15 seconds. */
export const maxSilenceSeconds = 40

/**
 * Kills the shell of a run whose controller has exited, once its connection has been silent for `maxSilenceSeconds`. If the
 * shell is idle, its run ID is appended to the lock file, so that other runs wait for the release.
 */
const releaseBody = `${lockHolderFunctions}tsplay_folder=$folder
tsplay_place
file=$tsplay_folder/.tsplay.lock
IFS= read -r line <"$file" || exit 1
[ "\${line%%-*}" = "$started" ] || exit 0
holder=$(sed -n 2p "$file")
shell=\${holder##* }
round=0
noted=
while [ "$round" -lt ${maxSilenceSeconds + 5} ]; do
  round=$((round + 1))
  tsplay_release "$shell" "$file" ${maxSilenceSeconds} ${maxSilenceSeconds} && exit 0
  [ -e "/proc/$shell" ] || exit 0
  if [ -z "$noted" ] && ! tsplay_busy "$shell"; then noted=yes; printf '%s\\n' "\${line%% *}" >>"$file"; fi
  sleep 1
done
exit 1
`

export function releaseScript({ startedAt }: LockHolder, folder = ''): Script {
  return { body: releaseBody, vars: { started: String(startedAt), folder } }
}

/** Returns an ID that is shared by exactly those processes that can see each other's pids. */
export function machineId(): string {
  return hash('sha256', identity()).slice(0, 16)
}

function identity(): string {
  try {
    return `${readFileSync('/proc/sys/kernel/random/boot_id', 'utf8')} ${readlinkSync('/proc/self/ns/pid')}`
  } catch {
    const addresses = Object.values(networkInterfaces()).flatMap((all) => (all ?? []).map(({ mac }) => mac))
    return [hostname(), ...new Set(addresses.toSorted())].join(' ')
  }
}

/** Whether a run's process on this machine has exited. Checks the start time, because the pid may have been reused. */
export function hasEnded({ pid, startedAt }: LockHolder): boolean {
  if (pid === 0) return false
  try {
    process.kill(pid, 0)
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ESRCH'
  }
  const processStart = processStartTime(pid)
  return processStart !== undefined && processStart > startedAt + 5000
}

/** Returns a process's start time in ms, from /proc, which counts 100 ticks per second. */
function processStartTime(pid: number): number | undefined {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)!.split(' ')
    const boot = /^btime (\d+)$/m.exec(readFileSync('/proc/stat', 'utf8'))?.[1]
    return Number(boot) * 1000 + Number(fields[19]) * 10
  } catch {
    return undefined
  }
}
