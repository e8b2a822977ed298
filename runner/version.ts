import { readFileSync } from 'node:fs'

/** Reads the package version. package.json is one level up in the source tree, and two levels up in the build. */
export function readVersion(): string {
  for (const path of ['../package.json', '../../package.json']) {
    try {
      return (JSON.parse(readFileSync(new URL(path, import.meta.url), 'utf8')) as { version: string }).version
    } catch {
      // Try the next location.
    }
  }
  return 'unknown'
}
