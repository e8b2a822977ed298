import { type BatchedQuery, buildBatchScript, loadQuery, splitBatchOutput } from '../kit/batched-query.js'
import { ModuleFailure, type ProbeHost } from '../kit/module.js'
import { shellScript } from '../kit/script.js'

/** The desired state of a unit. */
export interface UnitSpec {
  /** The unit name with its suffix, or undefined if the task only reloads or re-executes systemd. */
  readonly unit: string | undefined
  readonly state?: 'started' | 'stopped' | 'restarted' | 'reloaded' | undefined
  readonly enabled?: boolean | undefined
  readonly masked?: boolean | undefined
  readonly daemon_reload: boolean
  readonly daemon_reexec: boolean
  readonly no_block: boolean
  /** Whether to replace conflicting symlinks when enabling or masking. */
  readonly force: boolean
  /** `system` for the host's units, `user` for those of the task's user, or `global` for those of all users. */
  readonly scope: 'system' | 'user' | 'global'
  /** The timeout in seconds. */
  readonly timeout: number
}

/** Properties as `systemctl show` prints them. */
export type UnitStatus = Readonly<Record<string, string>>

export interface UnitState {
  readonly status: UnitStatus
}

/** The `systemctl show` arguments that select the properties to query. */
export const unitProperties =
  '-p Id,LoadState,ActiveState,SubState,UnitFileState,NeedDaemonReload,FragmentPath,DropInPaths,MainPID,Result,ExecMainStatus,' +
  'ExecMainCode,Type,Description,NRestarts,ActiveEnterTimestamp'

/** Defines `ctl`, which runs systemctl in `$scope`. For the user scope, exits unless the user's manager is running. */
export const systemdTools = `ctl() {
  case $scope in
    system) systemctl "$@" ;;
    *) systemctl "--$scope" "$@" ;;
  esac
}
if [ "$scope" = user ]; then
  XDG_RUNTIME_DIR=\${XDG_RUNTIME_DIR:-/run/user/$(id -u)}
  export XDG_RUNTIME_DIR
  if [ ! -e "$XDG_RUNTIME_DIR/systemd" ]; then
    echo "$(id -un) has no systemd of its own: no session is open, and it does not linger (loginctl enable-linger)" >&2
    exit 1
  fi
fi
`

/** Exits the script if systemctl is not installed. */
export const requireSystemd = `command -v systemctl >/dev/null 2>&1 || {
  echo 'this host does not run systemd' >&2
  exit 1
}
`

/**
 * `unit_place` sets $place to the path of the unit file, or to '' if there is none. `find_also FILE…` sets $also to the files
 * that contain `Also=`. `unit_file` prints the path and, in two cases, the real enablement state: systemd reports an init script
 * as `generated` and a unit with only `Also=` as `indirect`, whether or not they start at boot.
 */
const unitFile = `unit_also() {
  grep -Eq '^(WantedBy|RequiredBy)=' "$1" && return 0
  sed -n 's/^Also=//p' "$1" | tr ' ' '\\n' | while read -r other; do
    case $(systemctl is-enabled -- "$other" 2>/dev/null) in
      disabled)
        echo AlsoState=disabled
        break
        ;;
      enabled) echo AlsoState=enabled ;;
    esac
  done
}
unit_place() {
  for dir in "\${HOME-}/.config" /etc /run /usr/local/lib /usr/lib /lib; do
    if [ "$kind" = system ] && [ "$dir" = "\${HOME-}/.config" ]; then continue; fi
    place=$dir/systemd/$kind/$unit
    [ ! -e "$place" ] || return 0
  done
  place=''
}
find_also() {
  also=''
  if [ "$kind" = system ] && [ $# -gt 0 ]; then also=$(grep -l '^Also=' -- "$@" 2>/dev/null); fi
}
unit_file() {
  unit_place
  if [ -n "$place" ]; then
    echo "UnitFileOnDisk=$place"
    case "
$also
" in *"
$place
"*) unit_also "$place" ;; esac
    [ "$scope" != global ] || echo LoadState=loaded
    return 0
  fi
  [ "$scope" != global ] || echo LoadState=not-found
  if [ "$kind" = system ] && [ -x "/etc/init.d/\${unit%.service}" ]; then
    echo "UnitFileState=$(systemctl is-enabled -- "$unit" 2>/dev/null | tail -n 1)"
  fi
}
`

/** `show_unit` prints the unit's properties and the path of its file. */
export const showUnit = `${unitFile}show_unit() {
  # shellcheck disable=SC2034 # selects the system or user unit directories
  case $scope in system) kind=system ;; *) kind=user ;; esac
  if [ -z "$unit" ]; then
    if [ "$scope" != global ]; then ctl show -p NeedDaemonReload -- '*' | sort -u; fi
    return 0
  fi
  if [ "$scope" = global ]; then
    echo "Id=$unit"
    echo "UnitFileState=$(ctl is-enabled -- "$unit" 2>/dev/null)"
  else
    ctl show ${unitProperties} -- "$unit" || exit 1
  fi
  unit_place
  find_also \${place:+"$place"}
  unit_file
}
`

const probeScript = shellScript(
  'probe-unit',
  'probe',
  ['unit', 'scope'],
  `${requireSystemd}${systemdTools}${showUnit}show_unit`,
)

const unitsScript = shellScript(
  'probe-units',
  'probe',
  ['count', 'mark'],
  `${requireSystemd}${unitFile}${loadQuery(['unit', 'scope'])}kind=system
set --
i=0
while [ "$i" -lt "$count" ]; do
  i=$((i + 1))
  load "$i"
  set -- "$@" "$unit"
done
systemctl show ${unitProperties} -- "$@" || exit 1
printf '\\n%s\\n' "$mark"
for unit in "$@"; do
  shift
  unit_place
  set -- "$@" \${place:+"$place"}
done
find_also "$@"
i=0
while [ "$i" -lt "$count" ]; do
  i=$((i + 1))
  load "$i"
  unit_file
  printf '\\n%s\\n' "$mark"
done
exit 0`,
)

/** Batches the probes of system units into one `systemctl show` call. */
const batch: BatchedQuery = {
  join(queries) {
    const { script, mark } = buildBatchScript(unitsScript, queries)
    // systemctl separates the units with empty lines.
    const splitOutput = (stdout: Buffer): Buffer[] | undefined => {
      const [showOutput, ...files] = splitBatchOutput(stdout, mark, queries.length + 1) ?? []
      const units = showOutput?.toString('utf8').split('\n\n') ?? []
      if (units.length !== queries.length) return undefined
      return units.map((unit, at) => Buffer.from(`${unit}\n${files[at]}`))
    }
    return { script, answers: splitOutput }
  },
}

/** Probes a unit in one round trip. */
export async function probeUnit(host: ProbeHost, spec: UnitSpec): Promise<UnitState> {
  const { unit = '', scope } = spec
  const query = probeScript({ unit, scope })
  // A glob pattern cannot be batched, because it may match any number of units.
  const canBatch = scope === 'system' && unit !== '' && !/[*?[]/.test(unit)
  const { stdout } = await host.query(canBatch ? { ...query, batch } : query)
  const status = readStatus(stdout.toString('utf8'))
  if (spec.unit !== undefined && status.LoadState === undefined)
    throw new ModuleFailure(`systemctl printed nothing about ${spec.unit}`)
  return { status }
}

/** Parses the output of `systemctl show`. If a property occurs twice, the last value wins. */
export function readStatus(text: string): UnitStatus {
  const pairs = text.split('\n').flatMap((line) => {
    const at = line.indexOf('=')
    return at < 0 ? [] : [[line.slice(0, at), line.slice(at + 1)] as const]
  })
  return Object.fromEntries(pairs)
}
