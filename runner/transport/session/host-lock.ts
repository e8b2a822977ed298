import { ConnectError, type Outcome } from '../transport.js'
import { lockHolderFunctions, machineId, maxSilenceSeconds } from './lock-holder.js'
import { assignments } from './script.js'

/** The lock that a run acquires on each host that it changes. It excludes other runs until this run disconnects. */
export interface HostLock {
  /** The run ID: the start time in ms and a random suffix, such as `1764316962123-5f0c…`. */
  readonly run: string
  /** A one-line description of the run, shown to users who are blocked by it. */
  readonly owner: string
  /** How long to wait for another run to release the lock. */
  readonly waitSeconds: number
  /** The seconds of silence after which other runs may consider this run's connection dead. 0 means never. */
  readonly deadAfterSeconds?: number | undefined
  /** Overrides the directory of the lock file, for tests. */
  readonly folder?: string | undefined
}

/**
 * Acquires the lock in the persistent shell, which holds it on file descriptor 9 until it exits for any reason. Scripts run
 * with that descriptor closed, so background processes do not inherit the lock. Sets `tsplay_held` if another run holds it.
 *
 * Line 1 of the lock file has the run ID and the owner. Line 2 has the controller's machine ID and pid, the silence limit
 * in seconds, and the shell's pid. Line 3 repeats the run ID if that run is dead, and its lock is about to be released.
 *
 * - One run may reach the same machine under two host names. The second shell finds its run ID in the file and proceeds.
 * - If two runs deadlock, the older one waits longer, so the newer one gives up first.
 * - A new holder may not have written the file yet, so the file is read once more before giving up.
 * - A marker reports the holder to the controller, which can check whether that process has exited.
 * - A holder whose connection is dead is killed.
 * - If flock is missing or the file cannot be created, a marker reports that the host is not locked.
 */
const lockBody = `${lockHolderFunctions}tsplay_held=
if [ -z "$tsplay_folder" ]; then
  [ "$(id -u)" = 0 ] || mkdir -m 700 "/tmp/.tsplay-$(id -u)" 2>/dev/null
  tsplay_place
fi
tsplay_lock=$tsplay_folder/.tsplay.lock
if ! command -v flock >/dev/null 2>&1; then tsplay_say '\\001%s:0:u:1\\n' "$tsplay_nonce"
elif ! (umask 077 && : >>"$tsplay_lock") 2>/dev/null; then tsplay_say '\\001%s:0:u:2\\n' "$tsplay_nonce"
else
  exec 9>>"$tsplay_lock"
  tsplay_waited=0
  while ! flock -n 9; do
    tsplay_holder=
    tsplay_dead=
    { IFS= read -r tsplay_line && IFS= read -r tsplay_holder && IFS= read -r tsplay_dead; } <"$tsplay_lock" || :
    [ -n "$tsplay_line" ] || tsplay_line='0-0 another run'
    tsplay_other=\${tsplay_line%% *}
    [ "$tsplay_other" = "$tsplay_run" ] && break
    tsplay_shell=\${tsplay_holder##* }
    if [ "$tsplay_other" != "$tsplay_named" ]; then
      tsplay_named=$tsplay_other
      tsplay_pid=\${tsplay_holder#* }
      tsplay_pid=\${tsplay_pid%% *}
      [ "\${tsplay_holder%% *}" = "$tsplay_machine" ] || tsplay_pid=0
      tsplay_say '\\001%s:%s:l:%s\\n' "$tsplay_nonce" "\${tsplay_other%%-*}" "\${tsplay_pid:-0}"
    fi
    if [ -n "$tsplay_shell" ] && [ $((tsplay_waited % 25)) = 0 ]; then
      tsplay_limit=\${tsplay_holder% *}
      tsplay_limit=\${tsplay_limit##* }
      [ "$tsplay_limit" = 0 ] || tsplay_release "$tsplay_shell" "$tsplay_lock" "$tsplay_limit" 0
    fi
    tsplay_limit=$tsplay_wait
    [ "\${tsplay_other%%-*}" -gt "\${tsplay_run%%-*}" ] 2>/dev/null && tsplay_limit=$((tsplay_wait + 15))
    [ "$tsplay_dead" != "$tsplay_other" ] || tsplay_limit=$((tsplay_limit + ${maxSilenceSeconds + 5}))
    if [ "$tsplay_waited" -lt $((5 * tsplay_limit)) ]; then tsplay_sure=
    elif [ -n "$tsplay_sure" ]; then
      tsplay_held="$tsplay_run \${tsplay_line#* }
$(tsplay_silence "$tsplay_shell")"
      break
    else tsplay_sure=1
    fi
    if sleep 0.2 2>/dev/null; then tsplay_waited=$((tsplay_waited + 1))
    else sleep 1; tsplay_waited=$((tsplay_waited + 5))
    fi
  done
  if [ -n "$tsplay_held" ]; then exec 9>&-
  elif [ "$tsplay_other" != "$tsplay_run" ]; then
    printf '%s %s\\n%s %s\\n' "$tsplay_run" "$tsplay_owner" "$tsplay_about" "$$" >"$tsplay_lock"
  fi
fi
`

/** Explains why locking is unavailable, given the value of the `u` marker. */
export function lockUnavailableReason(value: number): string {
  return value === 1
    ? 'it has no flock'
    : 'one of the users that tasks run as can write neither to /tmp/.tsplay-UID nor to /run/user/UID'
}

/** Renders the code that acquires the lock. It is sent before a session's first exclusive script. */
export function renderLock(lock: HostLock): string {
  const { run, owner, waitSeconds, deadAfterSeconds = 0, folder = '' } = lock
  const machine = machineId()
  const vars = {
    tsplay_run: run,
    tsplay_owner: owner.replaceAll(/[\r\n]+/g, ' '),
    tsplay_machine: machine,
    tsplay_about: `${machine} ${process.pid} ${deadAfterSeconds}`,
    tsplay_wait: String(Math.max(1, Math.ceil(waitSeconds))),
    tsplay_folder: folder,
    tsplay_line: '',
    tsplay_other: '',
    tsplay_named: '',
    tsplay_sure: '',
  }
  return `${assignments({ body: '', vars })}${lockBody}`
}

const lockedExitCode = 113

/** Prefix of each exclusive script. It exits early if the lock was not acquired. */
export const lockGuard = `[ -z "$tsplay_held" ] || { printf '%s\\n' "$tsplay_held" >&2; exit ${lockedExitCode}; }\n`

/** @throws ConnectError 'locked' if the script exited because another run holds the lock */
export function checkLock(outcome: Outcome, { run }: HostLock): void {
  if (outcome.kind !== 'exited' || outcome.code !== lockedExitCode) return
  const output = outcome.stderr.toString('utf8')
  if (!output.startsWith(`${run} `)) return
  const [owner = '', idleSeconds = ''] = output.slice(run.length + 1).split('\n')
  const isSilent = Number(idleSeconds) > maxSilenceSeconds
  throw new ConnectError(
    'locked',
    `the host is locked by another run: ${owner.trim()}${isSilent ? `; its connection has been silent for ${idleSeconds} s` : ''}`,
    isSilent
      ? 'if that run is gone, release the lock with: tsplay unlock HOST'
      : 'wait longer with --lock-wait SECONDS; if that run is gone, release the lock with: tsplay unlock HOST',
  )
}
