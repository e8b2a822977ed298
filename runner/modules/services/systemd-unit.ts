import { isAnsibleTask } from '../kit/ansible-task.js'
import { type ApplyHost, type Change, HostError, ModuleFailure, type ResultFields } from '../kit/module.js'
import { outputFields } from '../kit/outcome.js'
import { shellScript, yesNo } from '../kit/script.js'
import {
  readStatus,
  requireSystemd,
  systemdTools,
  type UnitSpec,
  type UnitState,
  type UnitStatus,
  unitProperties,
} from './systemd-probe.js'

/** The changes, in the order in which they are applied. */
export interface UnitChanges {
  readonly reexec: boolean
  readonly reload: boolean
  readonly mask: 'mask' | 'unmask' | ''
  readonly enable: 'enable' | 'disable' | ''
  readonly verb: 'start' | 'stop' | 'restart' | 'reload' | ''
}

const enabledStates = new Set(['enabled', 'static', 'alias', 'indirect', 'generated'])

/** @throws ModuleFailure if systemd cannot load the unit */
export function planUnit(spec: UnitSpec, { status }: UnitState): Change<UnitChanges> | undefined {
  const absent = status.LoadState === 'not-found'
  if (status.LoadState === 'bad-setting' || status.LoadState === 'error')
    throw new ModuleFailure(
      `${spec.unit} has an error in its unit file`,
      { status },
      `systemd-analyze verify ${spec.unit}`,
    )
  const isAnsible = isAnsibleTask(spec)
  // Ansible also needs the unit to stop or disable it.
  const wantsUnit = isAnsible
    ? spec.enabled !== undefined || spec.state !== undefined
    : spec.enabled === true || (spec.state !== undefined && spec.state !== 'stopped')
  const isMissing = absent && wantsUnit && status.UnitFileOnDisk === undefined
  // Ansible always reloads, because other units may have changed, and never counts that as a change.
  const reload =
    spec.daemon_reload && (isAnsible || status.NeedDaemonReload === 'yes' || (absent && wantsUnit))
  const masked = status.UnitFileState === 'masked' || status.LoadState === 'masked'
  const work: UnitChanges = {
    reexec: spec.daemon_reexec,
    reload,
    mask: spec.masked === undefined || spec.masked === masked ? '' : spec.masked ? 'mask' : 'unmask',
    enable: enableStep(spec, status, absent),
    verb: verbFor(spec, status, absent),
  }
  const summary = describeChanges(spec, work)
  if (summary.length === 0 && !isMissing) return undefined
  const differences = spec.unit === undefined ? [] : [difference(spec.unit, status, work)]
  return {
    summary,
    differences,
    ...(isMissing ? { requires: [`unit:${spec.unit}`] } : {}),
    // A starting service may create unpredictable resources, such as a socket or a kubeconfig.
    ...(work.verb === '' || work.verb === 'stop' ? {} : { provides: ['*'] }),
    ...(isAnsible && work.mask + work.enable + work.verb === '' && { waits: 'time' as const }),
    data: work,
  }
}

function enableStep(spec: UnitSpec, status: UnitStatus, absent: boolean): UnitChanges['enable'] {
  if (spec.enabled === undefined) return ''
  const state = (status.UnitFileState === 'indirect' && status.AlsoState) || (status.UnitFileState ?? '')
  // Ansible masks first, and then fails to enable the unit.
  if (spec.enabled) return enabledStates.has(state) && !(spec.masked && isAnsibleTask(spec)) ? '' : 'enable'
  return !absent && state.startsWith('enabled') ? 'disable' : ''
}

function verbFor(spec: UnitSpec, status: UnitStatus, absent: boolean): UnitChanges['verb'] {
  const active = status.ActiveState ?? 'inactive'
  const up =
    ['active', 'activating', 'reloading', 'refreshing'].includes(active) && status.SubState !== 'auto-restart'
  switch (spec.state) {
    case 'started':
      return up ? '' : 'start'
    case 'stopped':
      return absent || active === 'inactive' || active === 'failed' ? '' : 'stop'
    case 'restarted':
      return 'restart'
    case 'reloaded':
      return up ? 'reload' : 'start'
    default:
      return ''
  }
}

function describeChanges({ unit }: UnitSpec, work: UnitChanges): string[] {
  const steps = [work.mask, work.enable, work.verb].filter((step) => step !== '')
  return [
    ...(work.reexec ? ['restart the systemd manager'] : []),
    ...(work.reload ? ['reload the unit files'] : []),
    ...steps.map((step) => `${step} ${unit}`),
  ]
}

function difference(unit: string, status: UnitStatus, work: UnitChanges) {
  const { ActiveState: active = '', UnitFileState: file = '' } = status
  const boot = { enable: 'enabled', disable: 'disabled', '': file || 'absent' }[work.enable]
  const afterMask = { mask: 'masked', unmask: boot === 'masked' ? 'unmasked' : boot, '': boot }[work.mask]
  const after = {
    start: 'active',
    stop: 'inactive',
    restart: 'active (restarted)',
    reload: 'active (reloaded)',
    '': active,
  }
  return {
    subject: unit,
    before: `${active}\n${file || 'absent'}\n`,
    after: `${after[work.verb]}\n${afterMask}\n`,
  }
}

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
