import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { npm } from '../../../../runner/modules/packages/npm.js'
import { readRepos, zypperRepository } from '../../../../runner/modules/packages/zypper-repository.js'
import { shellNames } from '../../../lab/modules/shells.js'
import { runModule, shellNamed, shells } from '../../../support/cases.js'
import { localHost } from '../../../support/local-host.js'

/** Stubs that log their arguments to a file. */
const stubs = {
  zypper: 'echo "$*" >>"$STATE/log"',
  npm: `case $1 in
  list) cat "$STATE/list"; exit 1 ;;
  outdated) echo '{"one":{"latest":"2.0.0"}}'; exit 1 ;;
  *) echo "$*" >>"$STATE/log"; echo '{"dependencies":{"one":{"version":"1.0.0"}}}' >"$STATE/list" ;;
esac`,
}

const available = shells()
const root = mkdtempSync(join(tmpdir(), 'tsplay-tools-'))
for (const [name, body] of Object.entries(stubs))
  writeFileSync(join(root, name), `#!/bin/sh\n${body}\n`, { mode: 0o755 })
afterAll(() => {
  for (const shell of available) shell.close()
  rmSync(root, { recursive: true, force: true })
})

describe.each(shellNames)('under %s', (name) => {
  const { argv, env } = shellNamed(available, name)
  const STATE = join(root, `in ${name}`)
  mkdirSync(STATE)
  const context = {
    host: localHost(argv, { ...env, PATH: `${root}:${env.PATH}`, STATE }),
    controller: {} as never,
  }
  const takeLog = () => {
    const text = readFileSync(join(STATE, 'log'), 'utf8')
    rmSync(join(STATE, 'log'))
    return text
  }

  test('npm installs, upgrades and removes packages', async () => {
    writeFileSync(join(STATE, 'list'), '{}')
    const runNpm = (args: object, apply = false) => runModule(npm, { global: true, ...args }, context, apply)
    expect((await runNpm({ name: 'one' })).change?.summary).toEqual(['npm install one'])
    await runNpm({ name: 'one', production: true }, true)
    expect(takeLog()).toBe('install --global --omit=dev one\n')
    expect((await runNpm({ name: 'one' })).change).toBeUndefined()
    expect((await runNpm({ name: 'one', version: '1.0.0' })).change).toBeUndefined()
    expect((await runNpm({ name: 'one', version: '1.5.0' })).change?.summary).toEqual([
      'npm install one@1.5.0',
    ])
    expect((await runNpm({ name: 'one', state: 'latest' })).change?.summary).toEqual([
      'npm install one@latest',
    ])
    expect((await runNpm({ name: 'one', state: 'absent' })).change?.summary).toEqual(['npm uninstall one'])
    expect((await runNpm({ name: 'two', state: 'absent' })).change).toBeUndefined()
    const path = join(STATE, 'new')
    await runNpm({ global: false, path, name: 'one', version: '1.0.0' }, true)
    expect(takeLog()).toBe('install one@1.0.0\n')
  })

  test('zypper_repository adds a repository from a URL or a .repo file', async () => {
    const args = {
      name: 'a',
      repo: 'https://example.org/$releasever/',
      description: "it's a",
      auto_import_keys: true,
    }
    const { change } = await runModule(zypperRepository, args, context, true)
    expect(change?.summary).toEqual(['add the repository a'])
    expect(takeLog()).toBe(
      "--non-interactive addrepo --name it's a --gpgcheck --refresh https://example.org/$releasever/ a\n" +
        '--non-interactive --gpg-auto-import-keys refresh --force -r a\n',
    )
    const removed = await runModule(zypperRepository, { name: 'a', state: 'absent' }, context, false)
    expect(removed.change).toBeUndefined()
    const file = join(STATE, 'x.repo')
    writeFileSync(file, '[x]\nname = X\nbaseurl=https://example.org/x/\n')
    expect((await runModule(zypperRepository, { repo: file }, context, false)).change?.summary).toEqual([
      'add the repository x',
    ])
  })
})

test('zypper_repository detects unchanged, changed and duplicate repositories', () => {
  // The file that `zypper addrepo` writes.
  const text =
    '[a]\nname=a\nenabled=1\nautorefresh=1\nbaseurl=https://example.org/a/\ntype=NONE\ngpgcheck=1\n'
  const summary = (args: object, existing = readRepos(text)) => {
    const parsed = zypperRepository.args.parse({ name: 'a', repo: 'https://example.org/a', ...args })
    return zypperRepository.diff(parsed, { existing, fromFile: undefined })?.summary
  }
  expect(summary({})).toBeUndefined()
  expect(summary({ priority: 50 })).toEqual(['change the repository a'])
  expect(summary({ enabled: false })).toEqual(['change the repository a'])
  expect(summary({ state: 'absent' })).toEqual([
    { action: 'delete', verb: 'remove', subject: 'the repository a' },
  ])
  const duplicateRepos = readRepos(`${text}[b]\nbaseurl=https://example.org/a\n`)
  expect(() => summary({}, duplicateRepos)).toThrow('several repositories match a: a, b')
  expect(summary({ overwrite_multiple: true }, duplicateRepos)).toEqual(['change the repository a'])
})
