import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, rmSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'

/** Checks that the archive of status.yaml is private, extracts it beside itself, and returns its files by path. */
export function openBundle(archive: string): Record<string, string> {
  assert.equal(statSync(archive).mode & 0o777, 0o600)
  const root = join(dirname(archive), 'bundle')
  rmSync(root, { recursive: true, force: true })
  execFileSync('tar', ['-xzf', archive, '-C', dirname(archive)])
  const names = readdirSync(root, { recursive: true, encoding: 'utf8' })
  const files = names.filter((name) => statSync(join(root, name)).isFile())
  return Object.fromEntries(files.map((name) => [name, readFileSync(join(root, name), 'utf8')]))
}
