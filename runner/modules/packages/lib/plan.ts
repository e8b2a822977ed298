import { creation, deletion, type Phrase, presence } from '../../../changes.js'
import { matchesGlob } from '../../../glob.js'
import { isAnsibleTask } from '../../kit/ansible-task.js'
import { ModuleFailure } from '../../kit/module.js'
import { compareRpmVersions } from './rpm-version.js'
import {
  bareName,
  managers,
  type PackageSpec,
  type PackageState,
  type PendingChange,
  type PlannedPackages,
  requestedVersion,
} from './wanted.js'

/** @throws ModuleFailure if the host lacks the package manager */
export function planPackages(spec: PackageSpec, state: PackageState): PlannedPackages | undefined {
  const { manager } = state
  if (manager === 'none') throw new ModuleFailure(missingManager(spec.use))
  const names = [...spec.names.filter((name) => differs(spec, state, name)), ...debFile(spec, state)]
  const isSystemWide =
    spec.upgrade !== undefined || spec.buildDep || (spec.autoremove && spec.names.length === 0)
  const pending = isSystemWide && spec.deb === undefined ? state.pending : []
  const wantsLatest = spec.state === 'latest' || spec.upgrade !== undefined
  const update =
    spec.alwaysUpdates ||
    (spec.update_cache && state.listsAge >= spec.cache_valid_time) ||
    (wantsLatest && state.noPackageLists)
  const isUpdateUseful = names.length > 0 || wantsLatest || spec.buildDep || spec.names.length === 0
  const cleans = spec.clean !== undefined && state.fetched > 0
  if (names.length === 0 && pending.length === 0 && !(update && isUpdateUseful) && !cleans) {
    // As in Ansible, this update is not a change.
    const data = { manager, names, update, pending: false }
    return spec.alwaysUpdates ? { summary: [listUpdate], waits: 'time', data } : undefined
  }
  const missing = [...state.missing]
  return {
    summary: [
      ...(update ? [listUpdate] : []),
      ...names.map((name) => presence(spec.state !== 'absent', name, verbOf(spec))),
      ...pending.map(describePending),
      ...(cleans ? [deletion(`${state.fetched} fetched package files`)] : []),
    ],
    differences: differences(spec, state, names, pending),
    ...(missing.length > 0 ? { requires: missing.map((path) => `file:${path}`) } : {}),
    // A package may also provide users, units and commands that cannot be predicted.
    provides: spec.state === 'absent' ? [] : [...names.map((name) => `package:${bareName(name)}`), '*'],
    data: {
      manager,
      names: wantsLatest && update ? spec.names : names,
      update,
      pending: pending.length > 0 || (update && (spec.upgrade !== undefined || spec.buildDep)),
    },
  }
}

export const listUpdate: Phrase = { action: 'refresh', verb: 'update', subject: 'the package lists' }

const missingManager = (use: PackageSpec['use']) =>
  use === 'auto'
    ? `this host has none of the supported package managers: ${managers.join(', ')}`
    : `${use} is not installed on this host`

const verbOf = ({ state }: PackageSpec) =>
  ({ present: 'install', latest: 'install or upgrade', absent: 'remove' })[state]

function describePending({ name, before, after }: PendingChange): Phrase {
  if (after === null) return deletion(name)
  return before === null ? creation(name, 'install') : `upgrade ${name}`
}

/** Returns the .deb file if it must be installed, which is assumed if it does not exist yet. Downgrades must be allowed. */
function debFile(spec: PackageSpec, { deb: file }: PackageState): string[] {
  const { deb, allow_downgrade } = spec
  if (deb === undefined) return []
  if (isAnsibleTask(spec) && spec.state !== 'present') throw new ModuleFailure('deb needs state: present')
  if (isAnsibleTask(spec) && file?.installed === 'newer' && !allow_downgrade)
    throw new ModuleFailure(
      'A later version is already installed',
      {},
      `to install ${deb}, set allow_downgrade: true`,
    )
  return file?.installed === 'same' || (file?.installed === 'newer' && !allow_downgrade) ? [] : [deb]
}

/**
 * Rejects an unrequested downgrade. Only dnf and yum need this, because the other package managers refuse it themselves.
 * @throws ModuleFailure if a newer version is installed and `allow_downgrade` is not set
 */
function rejectDowngrade(spec: PackageSpec, { manager }: PackageState, name: string, version: string): void {
  const requested = requestedVersion(name)
  if (spec.allow_downgrade || requested === undefined || (manager !== 'dnf' && manager !== 'yum')) return
  const newer = versionsOf(version).every((one) => compareRpmVersions(one, requested.replaceAll('*', '')) > 0)
  if (newer && !requested.startsWith('*'))
    throw new ModuleFailure(
      `${bareName(name)} is installed in version ${version}, newer than ${requested}`,
      {},
      'to install the older version, set allow_downgrade: true',
    )
}

function differences(
  spec: PackageSpec,
  state: PackageState,
  names: readonly string[],
  pending: readonly PendingChange[],
) {
  if (names.length === 0 && pending.length === 0) return []
  const before = names.map((name) => `${name} ${state.installed.get(bareName(name)) ?? 'absent'}\n`)
  const after = names.map(
    (name) => `${name} ${spec.state === 'absent' ? 'absent' : versionAfter(state, name)}\n`,
  )
  const side = (key: 'before' | 'after') => pending.map((one) => `${one.name} ${one[key] ?? 'absent'}\n`)
  return [
    {
      subject: 'packages',
      before: [...before, ...side('before')].join(''),
      after: [...after, ...side('after')].join(''),
    },
  ]
}

function versionAfter(state: PackageState, name: string): string {
  return requestedVersion(name) ?? state.candidates.get(name) ?? 'installed'
}

function differs(spec: PackageSpec, state: PackageState, name: string): boolean {
  if (spec.buildDep || spec.upgrade !== undefined) return false
  const { state: wanted, purge, only_upgrade } = spec
  const bare = bareName(name)
  const version = state.installed.get(bare)
  const requested = requestedVersion(name)
  const isRequested = (one: string) => requested === undefined || matchesGlob(requested, one)
  // Without `purge`, Ansible removes a package only in the version that the task names.
  if (wanted === 'absent' && version !== undefined)
    return purge || !isAnsibleTask(spec) || versionsOf(version).some(isRequested)
  if (wanted === 'absent') return purge && state.remains.has(bare)
  // With `only_upgrade`, Ansible still fails for a package that apt does not know.
  const isSkipped = only_upgrade && (spec.use !== 'apt' || !isAnsibleTask(spec) || state.candidates.has(bare))
  if (version === undefined)
    return !isSkipped && !(requested === undefined && state.provided.has(bare) && !state.remains.has(bare))
  if (requested !== undefined) {
    if (versionsOf(version).some(isRequested)) return false
    rejectDowngrade(spec, state, name, version)
    return true
  }
  if (wanted !== 'latest') return false
  const candidate = state.candidates.get(bare)
  return state.noPackageLists || (candidate !== undefined && candidate !== version)
}

/** Returns the forms in which a version can be requested: with or without its epoch and its release. */
function versionsOf(version: string): string[] {
  const plain = version.replace(/^\d+:/, '')
  return [version, plain, version.replace(/-[^-]*$/, ''), plain.replace(/-[^-]*$/, '')]
}
