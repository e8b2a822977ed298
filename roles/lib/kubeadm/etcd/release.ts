import { versionCompare } from 'tsplay/kit'

/** The version of a new cluster. */
export const currentRelease = 'v3.5.33'

export const isOlderRelease = (a: string, b: string): boolean => versionCompare(a.slice(1), b.slice(1)) < 0
