import { versionCompare } from 'tsplay/kit'

/**
 * The minimum etcd version from which an upgrade to each minor version is safe.
 * https://etcd.io/blog/2025/zombie_members_upgrade/ and https://etcd.io/docs/v3.7/upgrades/upgrade_3_7/
 */
const steps = [
  {
    to: '3.6',
    from: '3.5.26',
    risk: 'members that were removed long ago can come back, and the cluster loses its majority',
  },
  { to: '3.7', from: '3.6.11', risk: 'servers with the old and the new etcd cannot work together' },
] as const

export const minorOfEtcd = (version: string): string => version.split('.').slice(0, 2).join('.')

/** Returns the required intermediate step that an etcd upgrade would skip, if any. */
export const missedEtcdStep = (old: string, next: string): (typeof steps)[number] | undefined =>
  steps.find((step) => versionCompare(old, step.from) < 0 && versionCompare(next, `${step.to}.0`) >= 0)
