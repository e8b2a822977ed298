import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeEach, describe, expect, test } from 'vitest'
import { readDefinitions } from '../../../../roles/lib/kubernetes/definitions.js'
import { shellNames } from '../../../lab/modules/shells.js'
import { localController, runModule, shellNamed, shells } from '../../../support/cases.js'
import { findModule } from '../../../support/library.js'
import { localHost } from '../../../support/local-host.js'

/** A fake helm that responds from files in $STATE, and appends other calls and their stdin to `log`. */
const stubs = {
  helm: `case "$1 $2" in
  'repo list') cat "$STATE/repos" 2>/dev/null || { echo 'Error: no repositories to show' >&2; exit 1; } ;;
  'list '*) cat "$STATE/releases" ;;
  'get values') echo '{"a":1}' ;;
  'show chart') printf 'apiVersion: v2\\nname: web\\nversion: 1.2.0\\nappVersion: "1"\\n' ;;
  *) echo "$*" >>"$STATE/log"; cat >>"$STATE/log" ;;
esac`,
}

const available = shells()
const root = mkdtempSync(join(tmpdir(), 'tsplay-kube-'))
for (const [name, body] of Object.entries(stubs))
  writeFileSync(join(root, name), `#!/bin/sh\n${body}\n`, { mode: 0o755 })
afterAll(() => {
  for (const shell of available) shell.close()
  rmSync(root, { recursive: true, force: true })
})

const shop = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } }

describe.each(shellNames)('under %s', (name) => {
  const { argv, env } = shellNamed(available, name)
  const STATE = join(root, `in ${name}`)
  const set = (file: string, value: unknown) => writeFileSync(join(STATE, file), `${JSON.stringify(value)}\n`)
  const log = () => readFileSync(join(STATE, 'log'), 'utf8')
  const host = localHost(argv, { ...env, HOME: root, PATH: `${root}:${env.PATH}`, STATE })
  const runCoreModule = (module: string, args: object, apply = false) =>
    runModule(
      findModule(`kubernetes.core.${module}`)!,
      args,
      { host, controller: localController(STATE) },
      apply,
    )
  beforeEach(() => {
    rmSync(STATE, { recursive: true, force: true })
    mkdirSync(STATE)
  })

  test('helm_repository adds a repository and detects changes to it', async () => {
    const args = { name: 'a', repo_url: 'https://charts.example/' }
    expect(
      (
        await runCoreModule(
          'helm_repository',
          { ...args, repo_username: 'u', repo_password: 'hunter2' },
          true,
        )
      ).change,
    ).toBeDefined()
    expect(log()).toBe('repo add --username u --password-stdin a https://charts.example/\nhunter2')
    set('repos', [{ name: 'a', url: 'https://charts.example' }])
    expect((await runCoreModule('helm_repository', args)).change).toBeUndefined()
    expect((await runCoreModule('helm_repository', { ...args, force_update: true })).change).toBeDefined()
    await expect(
      runCoreModule('helm_repository', { name: 'a', repo_url: 'https://b.example' }),
    ).rejects.toThrow('has the URL')
    expect((await runCoreModule('helm_repository', { name: 'a', repo_state: 'absent' })).change).toBeDefined()
  })

  test('helm installs a release and detects changes to it', async () => {
    const args = { name: 'web', release_namespace: 'shop', chart_ref: 'a/web', release_values: { a: 1 } }
    set('releases', [])
    expect((await runCoreModule('helm', { ...args, wait: true, timeout: 90 }, true)).change?.summary).toEqual(
      ['install web'],
    )
    expect(log()).toBe('upgrade --install web a/web --reset-values --values - --wait --timeout 90s\n{"a":1}')
    const release = { name: 'web', status: 'deployed', chart: 'web-1.2.0', app_version: '1', revision: '1' }
    set('releases', [release])
    expect((await runCoreModule('helm', args)).change).toBeUndefined()
    expect((await runCoreModule('helm', { ...args, release_values: { a: 2 } })).change).toBeDefined()
    set('releases', [{ ...release, chart: 'web-1.1.0' }])
    expect((await runCoreModule('helm', args)).change?.summary).toEqual(['upgrade web to web-1.2.0'])
    expect((await runCoreModule('helm', { ...args, release_state: 'absent' })).change?.summary).toEqual([
      'uninstall web',
    ])
  })
})

test('readDefinitions flattens nested lists and rejects invalid definitions', () => {
  const list = { apiVersion: 'v1', kind: 'List', items: [shop, shop] }
  expect(readDefinitions([JSON.stringify(list), shop], 'x')).toEqual([shop, shop, shop])
  expect(() => readDefinitions({ kind: 'Pod' }, 'x.yaml')).toThrow('x.yaml: an object needs apiVersion')
  expect(() => readDefinitions('a: [', 'x.yaml')).toThrow('x.yaml: ')
})
