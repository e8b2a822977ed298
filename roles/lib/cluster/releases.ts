import { versionCompare } from 'tsplay/kit'

/** A release of a distribution, such as `v1.34.3+k3s1`. */
export type Release = string

export const isOlder = (a: Release, b: Release): boolean => versionCompare(a, b) < 0

/** Returns the minor version: 34 for v1.34.3+k3s1. */
export const minorOf = (release: Release): number => Number(release.split('.')[1])

/** Whether a release includes a change. `first` lists the release that introduced it in each minor; later minors all have it. */
export function hasChange(release: Release, first: readonly Release[]): boolean {
  const same = first.find((each) => minorOf(each) === minorOf(release))
  return same === undefined ? first.every((each) => isOlder(each, release)) : !isOlder(release, same)
}

export const oldestFirst = (releases: readonly Release[]): Release[] => releases.toSorted(versionCompare)
