import { isAnsibleTask } from '../kit/ansible-task.js'
import { type Change, ModuleFailure } from '../kit/module.js'
import type { UnitSpec, UnitState, UnitStatus } from './systemd-probe.js'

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
  // Ansible always reloads, because other units may have changed.
  const reload =
    spec.daemon_reload && (isAnsible || status.NeedDaemonReload === 'yes' || (absent && wantsUnit))
  const work: UnitChanges = {
    reexec: spec.daemon_reexec,
    reload,
    mask: maskStep(spec, status),
    enable: enableStep(spec, status, absent),
    verb: verbFor(spec, status, absent),
  }
  const summary = describeChanges(spec, work)
  if (summary.length === 0 && !isMissing) return undefined
  const differences = spec.unit === undefined ? [] : [difference(spec.unit, status, work)]
  const starts = work.verb !== '' && work.verb !== 'stop'
  const onlyReloadsManager = unitSteps(work).length === 0
  return {
    summary,
    differences,
    ...(isMissing && { requires: [`unit:${spec.unit}`] }),
    // A starting service may create unpredictable resources, such as a socket or a kubeconfig.
    ...(starts && { provides: ['*'] }),
    // Ansible does not count that as a change.
    ...(isAnsible && onlyReloadsManager && { waits: 'time' as const }),
    data: work,
  }
}

function maskStep({ masked }: UnitSpec, status: UnitStatus): UnitChanges['mask'] {
  const isMasked = status.UnitFileState === 'masked' || status.LoadState === 'masked'
  if (masked === undefined || masked === isMasked) return ''
  return masked ? 'mask' : 'unmask'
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

const unitSteps = ({ mask, enable, verb }: UnitChanges): string[] =>
  [mask, enable, verb].filter((step) => step !== '')

function describeChanges({ unit }: UnitSpec, work: UnitChanges): string[] {
  return [
    ...(work.reexec ? ['restart the systemd manager'] : []),
    ...(work.reload ? ['reload the unit files'] : []),
    ...unitSteps(work).map((step) => `${step} ${unit}`),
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
