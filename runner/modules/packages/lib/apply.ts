import { type ApplyHost, ModuleFailure, type ResultFields } from '../../kit/module.js'
import { outputFields } from '../../kit/outcome.js'
import { shellScript } from '../../kit/script.js'
import { joinWords } from '../../kit/shell-words.js'
import { commandsOf } from './commands.js'
import type { Commands, PackageChanges, PackageSpec } from './wanted.js'

const applyScript = shellScript(
  'apply-packages',
  'apply',
  [
    'environment',
    'update',
    'main',
    'locked',
    'broken',
    'repair',
    'fine',
    'lock_timeout',
    'retries',
    'max_delay',
    'policy',
  ],
  `LC_ALL=C
PATH=$PATH:/usr/sbin:/sbin
export LC_ALL PATH
eval "$environment"
# Prefer /run, so that a full /tmp does not fail a successful package operation.
out=$(mktemp /run/tsplay.XXXXXX 2>/dev/null || mktemp) || exit 1
# shellcheck disable=SC2317 # called by the EXIT trap
finish() {
  rm -f -- "$out"
  [ -n "$policy" ] || return 0
  rm -f -- "$rc_d"
  [ ! -e "$rc_d.tsplay" ] || mv -f -- "$rc_d.tsplay" "$rc_d"
}
trap finish EXIT
trap 'exit 143' HUP INT TERM
# Back up an existing policy-rc.d, unless it was left behind by a killed tsplay run.
rc_d=/usr/sbin/policy-rc.d
if [ -n "$policy" ]; then
  if [ -e "$rc_d" ] && ! grep -q '^# by tsplay$' "$rc_d"; then mv -f -- "$rc_d" "$rc_d.tsplay" || exit 1; fi
  printf '#!/bin/sh\\n# by tsplay\\nexit %s\\n' "$policy" >"$rc_d" && chmod 755 -- "$rc_d" || exit 1
fi
once() {
  "$@" >"$out" 2>&1 </dev/null
  status=$?
  cat "$out"
  case " $fine " in *" $status "*) status=0 ;; esac
  return "$status"
}
# Retries while another process holds the package manager lock, for up to $lock_timeout seconds.
patiently() {
  since=''
  until once "$@"; do
    grep -q -e "$locked" "$out" || return 1
    now=$(date +%s)
    [ -n "$since" ] || since=$now
    [ "$((now - since))" -lt "$lock_timeout" ] || return 1
    sleep 1
  done
}
# shellcheck disable=SC2317 # called through eval
work() {
  patiently "$@" && return 0
  [ -n "$broken" ] && grep -q -e "$broken" "$out" || return 1
  eval "$repair" </dev/null || return 1
  patiently "$@"
}
# with_dependencies DEB RECOMMENDS COMMAND...: as in Ansible, what the file itself needs counts as installed by hand, and
# what it recommends is also installed by an upgrade.
# shellcheck disable=SC2317,SC2046,SC2086 # called through eval; names of packages have no spaces
with_dependencies() {
  field() { dpkg-deb -f "$deb" "$1" | tr , '\\n' | sed "$2" | tr '|' '\\n' | sed 's/^ *//; s/[ (:].*//'; }
  deb=$1 extra=''
  [ "$2" = no ] || extra=$(field Recommends 's/|.*//' | while read -r name; do
    if apt-cache policy -- "$name" | grep -q '^  Candidate: [^(]'; then echo "$name"; fi
  done)
  shift 2
  automatic=$(apt-mark showauto) || return 1
  "$@" $(for name in $extra; do dpkg-query -s "$name" 2>/dev/null | grep -q '^Status:.* installed' || echo "$name"; done) || return 1
  needed=$(apt-mark showauto | grep -xF "$(field Depends ''; field Pre-Depends '')" | grep -vxF "$automatic")
  [ -z "$needed$extra" ] || apt-mark manual $needed $extra
}
eval "set -- $update"
tried=0
pause=1
until [ $# -eq 0 ] || patiently "$@"; do
  [ "$tried" -lt "$retries" ] || exit 1
  tried=$((tried + 1))
  [ "$pause" -le "$max_delay" ] || pause=$max_delay
  sleep "$pause"
  pause=$((pause * 2))
done
eval "$main"
exit 0`,
)

const installTimeoutMs = 30 * 60_000

/** @throws ModuleFailure with the package manager's error output */
export async function applyPackages(
  host: ApplyHost,
  spec: PackageSpec,
  work: PackageChanges,
): Promise<ResultFields> {
  const commands = commandsOf(spec, work)
  const script = applyScript(valuesOf(commands, spec, work), { timeoutMs: installTimeoutMs })
  const fields = outputFields(await host.run(script))
  const result = { ...fields, cache_updated: work.update }
  // An update that runs every time is a change only if apt has fetched a list.
  const isSame =
    spec.alwaysUpdates && commands.main.length === 0
      ? !/^Get:/m.test(fields.stdout)
      : changedNothing(fields.stdout, commands)
  if (fields.rc === 0) return { ...result, ...(isSame && { changed: false }) }
  const errorLines = fields.stdout_lines.filter((line) =>
    /^[EW]: |error|warning|dpkg:|fail|not found|locked/i.test(line),
  )
  const printed = (errorLines.length > 0 ? errorLines : fields.stdout_lines).slice(-5)
  const verb = spec.state === 'absent' ? 'remove' : 'install'
  const action = work.names.length ? `${verb} ${work.names.join(' ')}` : 'update the packages'
  const unknownPackagePattern =
    /Unable to locate package|no installation candidate|No match for argument|not found/i
  const reason = printed.join('\n') || fields.stderr || `exit code ${fields.rc}`
  const message = `could not ${action} (${work.manager}): ${reason}`
  // Append Ansible's wording, because playbooks search `msg` for it.
  const missing = /Unable to locate package (\S+)/.exec(fields.stdout)?.[1]
  throw new ModuleFailure(
    message,
    missing === undefined
      ? result
      : { ...result, msg: `${message} (No package matching '${missing}' is available)` },
    unknownPackagePattern.test(fields.stdout) && !work.update
      ? 'to update the package lists first, set update_cache: true'
      : undefined,
  )
}

/** Matches the messages with which package managers report that there was nothing to do. */
const noChangePattern =
  /^(?:0 upgraded, 0 newly installed, (?:0 downgraded, )?0 to remove and \d+ not upgraded\.|Nothing to do\.?| *there is nothing to do)\s*$/gm

/**
 * Returns whether every command had nothing to do, which may become clear only after the lists are updated. As in Ansible, the
 * update itself is not a change if the task names packages.
 */
function changedNothing(printed: string, { main }: Commands): boolean {
  const matches = printed.match(noChangePattern) ?? []
  return main.length > 0 && matches.length === main.length && !/^Setting up /m.test(printed)
}

function valuesOf(commands: Commands, spec: PackageSpec, work: PackageChanges) {
  const { environment = {}, update, main, locked, broken = '', repair = [], fine = [] } = commands
  return {
    environment: Object.entries(environment)
      .map(([name, value]) => `${name}=${joinWords([value])}; export ${name}`)
      .join('\n'),
    update: work.update ? joinWords(update) : '',
    main: main.map((words) => `work ${joinWords(words)} || exit 1`).join('\n'),
    locked,
    broken,
    repair: joinWords(repair),
    fine: fine.join(' '),
    lock_timeout: `${spec.lock_timeout}`,
    retries: `${spec.update_cache_retries}`,
    max_delay: `${spec.update_cache_retry_max_delay}`,
    policy: spec.policy ?? '',
  }
}
