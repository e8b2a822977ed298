import { versionCompare } from 'tsplay/kit'
import type { SystemFacts } from '../cluster/types.js'

/** Returns the package with the kernel modules that a default installation lacks, or null if none is needed. */
export function modulesPackage(
  { family, id, version, major }: SystemFacts['os'],
  isPi: boolean,
): string | null {
  if (family === 'redhat' && major === '10')
    return id === 'ol' ? 'kernel-uek-modules-extra' : 'kernel-modules-extra'
  const isSplit =
    isPi && id === 'ubuntu' && versionCompare(version, '20.10') >= 0 && versionCompare(version, '24') < 0
  return isSplit ? 'linux-modules-extra-raspi' : null
}
