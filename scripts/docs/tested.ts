import { readFileSync } from 'node:fs'
import { registry } from '../../test/real/registry.js'

/** Writes the table of scenarios from their registry. */
export function testedPage(): string {
  const rows = Object.entries(registry).map(
    ([name, { tested, untested }]) => `| \`${name}\` | ${tested} | ${untested} |\n`,
  )
  return readFileSync(new URL('../../docs/contributing/coverage.md', import.meta.url), 'utf8').replace(
    /(?<=<!-- scenarios -->\n).*(?=<!-- \/scenarios -->)/s,
    () => `| scenario | tested | not tested |\n|---|---|---|\n${rows.join('')}`,
  )
}
