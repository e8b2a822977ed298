import { commandsOf } from './commands.js'
import type { ManagerName, PackageChanges, PackageSpec } from './wanted.js'

/** Returns whether a package is a URL, which cannot be checked without downloading it. */
const isRemote = (name: string) => /^https?:/.test(name)

/**
 * Returns the command that simulates the installation with the host's cached package lists, or undefined if there is nothing
 * that the package manager can simulate.
 */
export function simulationOf(spec: PackageSpec, work: PackageChanges): readonly string[] | undefined {
  const names = work.names.filter((name) => !isRemote(name))
  const [words] = commandsOf(spec, { ...work, names }).main
  if (spec.state === 'absent' || !words) return undefined
  const [program = '', ...options] = words
  const without = (...dropped: string[]) => options.filter((one) => !dropped.includes(one))
  switch (work.manager) {
    case 'apt':
      return [program, '-s', ...options]
    case 'dnf':
    case 'yum':
      // With --skip-broken, an unavailable package is not an error.
      if (names.length === 0 || spec.options.includes('--skip-broken')) return undefined
      return [program, '--assumeno', '-C', ...without('-y')]
    case 'zypper': {
      const verb = options.findIndex((one) => one === 'install' || one === 'update')
      if (names.length === 0) return undefined
      return [program, '--no-refresh', ...options.toSpliced(verb + 1, 0, '--dry-run')]
    }
    case 'pacman':
      return names.length === 0
        ? undefined
        : [program, ...options.toSpliced(options.indexOf('--'), 0, '--print')]
    case 'apk':
      return names.length === 0 ? undefined : [program, '--no-network', '--simulate', ...options]
  }
}

interface OutputPatterns {
  /** Matches the error for an unavailable package, capturing its name and, if only that is missing, its version. */
  readonly unknownPackage: RegExp
  /** Matches the message that there are no package lists yet. */
  readonly noPackageLists?: RegExp
}

const rpm: OutputPatterns = {
  unknownPackage: /^(?:No match for argument: (\S+)|No package (\S+) available)/gm,
  noPackageLists: /no cache for repo|cache-only|cached metadata|cacheonly/i,
}

const outputPatterns: Readonly<Record<ManagerName, OutputPatterns>> = {
  apt: {
    unknownPackage:
      /^E: (?:Unable to locate package (\S+)|Package '?([^\s']+)'? has no installation candidate|Version '(?<version>[^']+)' for '(?<name>[^']+)' was not found)/gm,
  },
  dnf: rpm,
  yum: rpm,
  zypper: {
    unknownPackage: /^(?:No provider of '([^']+)' found|Package '([^']+)' not found)/gm,
    noPackageLists: /No repositories defined|not cached|metadata not found in local cache/i,
  },
  pacman: {
    unknownPackage: /^error: target not found: (\S+)/gm,
    noPackageLists: /^warning: database file for '[^']+' does not exist/m,
  },
  apk: {
    unknownPackage: /^ {2}(\S+) \((?:no such package|missing)\):/gm,
    noPackageLists: /^WARNING: .*(?:APKINDEX|opening )/m,
  },
}

/** Parses a simulation's output into the unavailable packages, and whether the package lists are missing. */
export function readSimulation(
  manager: ManagerName,
  text: string,
): { missing: string[]; packageListsMissing: boolean } {
  const { unknownPackage, noPackageLists } = outputPatterns[manager]
  const missing = [...text.matchAll(unknownPackage)].map(({ 1: one, 2: other, groups }) =>
    groups?.version === undefined ? (one ?? other ?? '') : `${groups.name}=${groups.version}`,
  )
  return { missing: [...new Set(missing)], packageListsMissing: noPackageLists?.test(text) ?? false }
}
