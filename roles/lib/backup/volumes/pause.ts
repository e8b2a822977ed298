import { type ApplyHost, ModuleFailure } from 'tsplay'
import { joinWords, scriptFailure, shellScript } from 'tsplay/kit'
import { fullName } from '../../kubernetes/api/fields.js'
import type { Pod } from '../../kubernetes/api/kinds.js'
import {
  changedFilesFunction,
  changesFunction,
  packFunction,
  strict,
  usersFunction,
  valuesOf,
} from '../../volumes/copy/shell.js'
import type { Directory } from '../../volumes/provisioned.js'
import { sizeText } from '../../volumes/workplace.js'

const exits = { tooLong: 75, tooLarge: 76, notFrozen: 77, otherWriter: 78 }

/**
 * Freezes the cgroups of pods, and packs what has changed in their volumes beside them. A guard in its own session thaws them after
 * the time limit, also if this script is killed. With cgroup v2, a frozen process can still be killed, and its container restarted.
 */
const script = shellScript(
  'volume-pause',
  'apply',
  ['cgroups', 'uids', 'directories', 'time_limit', 'room'],
  `${strict}${changesFunction}${packFunction}${changedFilesFunction}${usersFunction}eval "set -- $directories"
expired=$2/expired
switches=
for uid in $uids; do
  found=$(find "$cgroups/" -type d \\( -name "pod$uid" -o -name "*-pod$(echo "$uid" | tr - _).slice" \\) -prune 2>/dev/null || :)
  for file in $(for name in freezer.state cgroup.freeze; do for group in $found; do echo "$group/$name"; done; done); do
    if [ -e "$file" ]; then switches="$switches $file"; break; fi
  done
done
# shellcheck disable=SC2016
thaw='for file; do case $file in *.state) echo THAWED ;; *) echo 0 ;; esac >"$file"; done'
is_held() {
  for file in $switches; do grep -qxE 'FROZEN|FREEZING|1' "$file" || return 1; done
}
is_frozen() {
  for file in $switches; do
    case $file in *.state) grep -qx FROZEN "$file" ;; *) grep -qx 'frozen 1' "\${file%/*}/cgroup.events" ;; esac || return 1
  done
}
in_pods() {
  for file in $switches; do find "\${file%/*}" -name cgroup.procs -exec "$@" {} + || :; done | sort
}
resume() {
  # shellcheck disable=SC2086
  sh -c "$thaw" sh $switches || :
  [ -z "$guard" ] || kill -s KILL -- "-$guard" 2>/dev/null || :
  guard=
}
give_up() {
  [ ! -e "$expired" ] || exit ${exits.tooLong}
  exit "$1"
}
stage() {
  while [ $# -gt 0 ]; do
    cd -- "$1"
    work=$2
    find_changes
    room=$((room - $(changed_files | du -kc --files0-from=- | tail -n 1 | cut -f 1)))
    [ "$room" -ge 0 ] || exit ${exits.tooLarge}
    pack_changes >"$work/changes.tar" || case $? in 1) give_up ${exits.otherWriter} ;; 124) exit ${exits.tooLong} ;; *) give_up 1 ;; esac
    shift 2
  done
}
check() {
  while [ $# -gt 0 ]; do
    cd -- "$1"
    [ "$(list_entries -true | sort -z -T "$2" | sha256sum)" = "$(sha256sum <"$2/now")" ] || give_up ${exits.otherWriter}
    if users_of "$1" | grep -qvxF "$(in_pods cat; echo none)"; then give_up ${exits.otherWriter}; fi
    shift 2
  done
}
guard=
trap resume EXIT
trap 'exit 1' HUP TERM
trap '' PIPE
if [ -n "$switches" ]; then
  rm -f -- "$expired"
  # shellcheck disable=SC2086
  expired=$expired setsid sh -c "trap : HUP TERM; sleep $time_limit & wait; touch \\"\\$expired\\"; $thaw" sh $switches </dev/null >/dev/null 2>&1 &
  guard=$!
  for file in $switches; do case $file in *.state) echo FROZEN ;; *) echo 1 ;; esac >"$file"; done
  until is_frozen; do
    is_held || give_up ${exits.notFrozen}
    sleep 0.01
  done
else
  time_limit=0
fi
containers=$(in_pods grep -l .)
stage "$@"
check "$@"
{ is_held && [ "$(in_pods grep -l .)" = "$containers" ]; } || give_up ${exits.notFrozen}
resume
# The write fails if the controller has disconnected. The script then deletes the archives.
echo || while [ $# -gt 0 ]; do rm -rf -- "$2"; shift 2; done`,
)

/** Returns how long pods may be paused, and the pod whose liveness probe sets that. It fails after its threshold of timeouts. */
export function pauseLimit(pods: readonly Pod[], seconds: number): { seconds: number; probed?: Pod } {
  let limit: ReturnType<typeof pauseLimit> = { seconds }
  for (const pod of pods)
    for (const { livenessProbe: probe } of [
      ...(pod.spec?.containers ?? []),
      ...(pod.spec?.initContainers ?? []),
    ]) {
      const { failureThreshold = 3, periodSeconds = 10, timeoutSeconds = 1 } = probe ?? {}
      const allowed = (failureThreshold - 1) * periodSeconds + timeoutSeconds - 0.5
      if (probe && allowed < limit.seconds) limit = { seconds: allowed, probed: pod }
    }
  return limit
}

export interface Pause {
  readonly pods: readonly Pod[]
  readonly directories: readonly Directory[]
  /** `cluster_backup_pause` */
  readonly seconds: number
  /** How many KiB the archives may take. */
  readonly room: number
  readonly cgroups?: string
}

/** Takes the second pass of volumes at one moment, into `changes.tar` of their work directories. @throws ModuleFailure */
export async function stageChanges(
  host: ApplyHost,
  { pods, directories, room, cgroups = '/sys/fs/cgroup', ...pause }: Pause,
): Promise<void> {
  const { seconds, probed } = pauseLimit(pods, pause.seconds)
  const values = {
    cgroups,
    // The kubelet knows a static pod by another UID.
    uids: pods
      .map(({ metadata }) => metadata.annotations?.['kubernetes.io/config.mirror'] ?? metadata.uid!)
      .filter((uid) => /^[\da-f-]+$/.test(uid))
      .join(' '),
    directories: joinWords(directories.flatMap((directory) => Object.values(valuesOf(directory, 'backup')))),
    time_limit: `${seconds}`,
    room: `${Math.floor(room)}`,
  }
  // On its own channel, a second Ctrl-C does not kill the script together with its guard.
  const completed = await host.stream!(script(values), {})
  if (completed.code === 0) return
  const longer = probed
    ? `Raise failureThreshold of the liveness probe of ${fullName(probed)}`
    : 'Raise cluster_backup_pause'
  const causes = {
    [exits.tooLong]: `a pause of ${seconds} s was too short to take the files that have changed. ${longer}`,
    [exits.tooLarge]: `the files that have changed need more than the ${sizeText(room)} that ${host.name} can spare. Free some space there`,
    [exits.notFrozen]: 'its pod did not stay paused. Repeat the backup',
    [exits.otherWriter]:
      'a process outside its pods can write to it, so a copy could be torn. Stop that process',
  }
  const cause = causes[completed.code]
  throw cause
    ? new ModuleFailure(`${cause}, or list the volume in cluster_backup_exclude`)
    : scriptFailure(completed, `pause the pods on ${host.name}`)
}
