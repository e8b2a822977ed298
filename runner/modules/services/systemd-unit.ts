import { isAnsibleTask } from '../kit/ansible-task.js'
import { type ApplyHost, HostError, ModuleFailure, type ResultFields } from '../kit/module.js'
import { outputFields } from '../kit/outcome.js'
import { shellScript, yesNo } from '../kit/script.js'
import type { UnitChanges } from './systemd-plan.js'
import {
  readStatus,
  requireSystemd,
  systemdTools,
  type UnitSpec,
  type UnitStatus,
  unitProperties,
} from './systemd-probe.js'

const journal = `journal() {
  case $scope in
    user) journalctl --user --user-unit "$unit" -n 20 --no-pager -o short-iso 2>/dev/null ;;
    *) journalctl -u "$unit" -n 20 --no-pager -o short-iso 2>/dev/null ;;
  esac
}
`

const applyScript = shellScript(
  'apply-unit',
  'apply',
  ['unit', 'scope', 'reexec', 'reload', 'mask', 'enable', 'verb', 'no_block', 'force'],
  `${requireSystemd}${systemdTools}${journal}tell() {
  echo "--- $1"
  ctl show ${unitProperties} -- "$unit" 2>/dev/null
  echo '---'
  command -v journalctl >/dev/null 2>&1 && journal
  exit 1
}
if [ "$reexec" = yes ]; then ctl daemon-reexec || exit 1; fi
if [ "$reload" = yes ]; then ctl daemon-reload || exit 1; fi
if [ "$force" = yes ]; then set -- --force; else set --; fi
if [ "$mask" = mask ]; then ctl "$@" mask -- "$unit" >&2 || tell mask; fi
if [ "$mask" = unmask ]; then ctl unmask -- "$unit" >&2 || tell unmask; fi
if [ "$enable" = enable ]; then ctl "$@" enable -- "$unit" >&2 || tell enable; fi
if [ "$enable" = disable ]; then ctl disable -- "$unit" >&2 || tell disable; fi
if [ -n "$verb" ]; then
  if [ "$no_block" = yes ]; then set -- --no-block; else set --; fi
  ctl "$@" "$verb" -- "$unit" >&2 || tell "$verb"
fi
[ -z "$unit" ] || [ "$scope" = global ] || ctl show ${unitProperties} -- "$unit"`,
)

const journalScript = shellScript(
  'unit-journal',
  'probe',
  ['unit', 'scope'],
  `${systemdTools}${journal}ctl show ${unitProperties} -- "$unit"
echo '---'
journal
exit 0`,
)

/** @throws ModuleFailure with the last journal lines if the unit fails to start or stop */
export async function applyUnit(host: ApplyHost, spec: UnitSpec, work: UnitChanges): Promise<ResultFields> {
  const { unit = '', scope, no_block, force, timeout } = spec
  const { mask, enable, verb } = work
  const flags = {
    reexec: yesNo(work.reexec),
    reload: yesNo(work.reload),
    no_block: yesNo(no_block),
    force: yesNo(force),
  }
  const values = { unit, scope, mask, enable, verb, ...flags }
  const script = applyScript(values, { timeoutMs: Math.round(timeout * 1000) })
  const completed = await host.run(script).catch((error: unknown) => {
    if (error instanceof HostError && error.kind === 'timedOut') return timeoutFailure(host, spec, verb)
    throw error
  })
  if (completed.code === 0)
    return unit === '' ? {} : unitFields(spec, readStatus(completed.stdout.toString('utf8')))
  const [head = '', ...rest] = completed.stdout.toString('utf8').split('\n')
  const { status, journal } = parseDiagnostics(rest.join('\n'))
  const { stderr, rc } = outputFields(completed)
  const action = head.startsWith('--- ') ? `${head.slice(4)} ${unit}` : 'reload the unit files'
  throw new ModuleFailure(`could not ${action}: ${stderr}${indented(journal)}`, {
    rc,
    stderr,
    status,
    journal,
  })
}

async function timeoutFailure(
  host: ApplyHost,
  { unit = '', scope, timeout }: UnitSpec,
  verb: string,
): Promise<never> {
  const diagnostics = parseDiagnostics(
    (await host.run(journalScript({ unit, scope }))).stdout.toString('utf8'),
  )
  const { ActiveState = '?', SubState = '?' } = diagnostics.status
  const message = `could not ${verb} ${unit} in ${timeout} s: it is ${ActiveState} (${SubState})`
  throw new ModuleFailure(`${message}${indented(diagnostics.journal)}`, { ...diagnostics, timed_out: true })
}

function parseDiagnostics(text: string): { status: UnitStatus; journal: string[] } {
  const lines = text.split('\n')
  const cut = lines.indexOf('---')
  const journal = cut < 0 ? [] : lines.slice(cut + 1).filter((line) => line !== '' && !line.startsWith('-- '))
  return { status: readStatus(lines.slice(0, cut < 0 ? undefined : cut).join('\n')), journal }
}

const indented = (lines: readonly string[]) => lines.map((line) => `\n  ${line}`).join('')

/** Returns the result fields. Ansible reports the `state` and `enabled` that the task asks for. */
export function unitFields(spec: Pick<UnitSpec, 'state' | 'enabled'>, status: UnitStatus): ResultFields {
  const asked: typeof spec = isAnsibleTask(spec) ? spec : {}
  const isStopped = asked.state ? asked.state === 'stopped' : status.ActiveState !== 'active'
  return {
    state: isStopped ? 'stopped' : 'started',
    enabled: asked.enabled ?? status.UnitFileState === 'enabled',
    status,
  }
}
