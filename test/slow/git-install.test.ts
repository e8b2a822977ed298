import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { afterAll, expect, it } from 'vitest'

const root = resolve(import.meta.dirname, '../..')
const dir = mkdtempSync(join(tmpdir(), 'tsplay-git-'))
afterAll(() => rmSync(dir, { recursive: true, force: true }))

const run = (program: string, ...args: string[]) =>
  spawnSync(program, args, { cwd: dir, encoding: 'utf8', timeout: 600_000 })

/** Tests the committed files, as a user without a checkout would get them. */
it('installs from a git URL as described in docs/install.md', () => {
  const [, command = ''] = /^\| a git URL.*`(.+)` \|$/m.exec(
    readFileSync(join(root, 'docs/install.md'), 'utf8'),
  )!
  const fromCheckout = command.replace(/git\+https:\S+/, `git+file://${root}`)
  const installed = run('sh', '-c', `${fromCheckout} --prefix prefix`)
  expect(installed.status, installed.stderr).toBe(0)
  const tsplay = join(dir, 'prefix/bin/tsplay')
  run(tsplay, 'init', '--server', '192.0.2.1')
  const checked = run(tsplay, '-i', 'inventory.yaml', 'cluster.yaml', '--syntax-check')
  expect([checked.status, checked.stderr]).toEqual([0, ''])
}, 900_000)
