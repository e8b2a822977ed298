import type { Change } from '../../kit/module.js'

/** The supported package managers in detection order. zypper precedes dnf, because openSUSE may have both. */
export const managers = ['apt', 'zypper', 'dnf', 'yum', 'pacman', 'apk'] as const

export type ManagerName = (typeof managers)[number]

/** The desired package state, independent of the package manager. */
export interface PackageSpec {
  /** The package manager. `auto` selects the first one that is installed. */
  readonly use: ManagerName | 'auto'
  /** Packages as `name` or `name=version`. RPM systems also accept `name-version` and the path or URL of a package. */
  readonly names: readonly string[]
  readonly state: 'present' | 'latest' | 'absent'
  readonly update_cache: boolean
  /** The maximum age of the package lists, in seconds. */
  readonly cache_valid_time: number
  /** Whether to update the lists even if the task needs nothing from them, because later Ansible tasks rely on that. */
  readonly alwaysUpdates?: boolean
  /** The time to wait for the package manager's lock, in seconds. */
  readonly lock_timeout: number
  /** Set to upgrade all installed packages. For apt, the value is the apt-get command to use. */
  readonly upgrade?: string | undefined
  /** Whether to remove packages that are no longer needed. */
  readonly autoremove: boolean
  /** Whether to upgrade installed packages only, without installing new ones. */
  readonly only_upgrade: boolean
  readonly allow_downgrade: boolean
  /** Whether to remove configuration files too (apt, pacman, apk). */
  readonly purge: boolean
  /** Whether to install recommended packages (apt). */
  readonly install_recommends?: boolean | undefined
  /** The path of a .deb file on the host (apt). */
  readonly deb?: string | undefined
  /** Whether to install the packages' build dependencies instead (apt). */
  readonly buildDep: boolean
  /** Removes downloaded package files (apt): `clean` removes all, and `autoclean` only obsolete ones. */
  readonly clean?: 'clean' | 'autoclean' | undefined
  /** Comma-separated dpkg options for handling modified configuration files (apt). */
  readonly dpkg_options: string
  /** The exit code of policy-rc.d during the task, or '' to leave it unchanged (apt). */
  readonly policy?: string
  /** The number of retries for updating the lists, and the maximum delay between them in seconds. */
  readonly update_cache_retries: number
  readonly update_cache_retry_max_delay: number
  /** Options that select repositories (dnf and yum only). */
  readonly repositories?: readonly string[]
  /** Options for the package manager, placed before the names. `probeOptions` are the ones that the probe also needs. */
  readonly options: readonly string[]
  readonly probeOptions: readonly string[]
}

/** The default values of a `PackageSpec`. */
export const defaultSpec: Omit<PackageSpec, 'use' | 'names' | 'state'> = {
  update_cache: false,
  cache_valid_time: 3600,
  lock_timeout: 120,
  autoremove: false,
  only_upgrade: false,
  allow_downgrade: false,
  purge: false,
  buildDep: false,
  dpkg_options: 'force-confdef,force-confold',
  update_cache_retries: 0,
  update_cache_retry_max_delay: 12,
  options: [],
  probeOptions: [],
}

/** A package that the package manager would install, upgrade or remove. A null version means not installed. */
export interface PendingChange {
  readonly name: string
  readonly before: string | null
  readonly after: string | null
}

/** The probed package state of the host. */
export interface PackageState {
  readonly manager: ManagerName | 'none'
  /** The versions of fully installed packages, keyed by the requested name. */
  readonly installed: ReadonlyMap<string, string>
  /** The packages that dpkg lists as half-installed or as having only configuration files left. */
  readonly remains: ReadonlySet<string>
  /** The virtual names that installed packages provide, such as `awk` for `mawk`. */
  readonly provided: ReadonlySet<string>
  /** The candidate version of each package. Probed only for `latest`. */
  readonly candidates: ReadonlyMap<string, string>
  /** The changes that a full upgrade or an autoremove would make. */
  readonly pending: readonly PendingChange[]
  /** The requested .deb file, and how the installed version compares to it. */
  readonly deb?: { readonly name: string; readonly version: string; readonly installed: string }
  /** The number of package files that `clean` would remove. */
  readonly fetched: number
  /** The requested package files that do not exist. */
  readonly missing: ReadonlySet<string>
  /** Whether the host has no package lists yet, so that the latest versions are unknown. */
  readonly noPackageLists: boolean
  /** The age of the package lists in seconds, or Infinity if they were never fetched. */
  readonly listsAge: number
}

/** The package changes to apply. */
export interface PackageChanges {
  readonly manager: ManagerName
  readonly names: readonly string[]
  readonly update: boolean
  /** Whether to apply the changes in `PackageState.pending` too. */
  readonly pending: boolean
}

export type PlannedPackages = Change<PackageChanges>

/** The command lines of a package manager, and the patterns of its errors. */
export interface Commands {
  /** The command that updates the package lists. It runs first, if requested. */
  readonly update: readonly string[]
  readonly main: readonly (readonly string[])[]
  /** Basic regular expressions for the output that indicates a held lock, or an interrupted earlier run. */
  readonly locked: string
  readonly broken?: string
  /** The command that repairs an interrupted run. */
  readonly repair?: readonly string[]
  /** Exit codes that mean success, besides 0. */
  readonly fine?: readonly number[]
  readonly environment?: Readonly<Record<string, string>>
}

/** Strips the `=version` suffix from a name. */
export const bareName = (name: string) => name.replace(/=.*/, '')

/** Returns the version in `name=version`, if any. */
export const requestedVersion = (name: string) => /=(.*)/.exec(name)?.[1]
