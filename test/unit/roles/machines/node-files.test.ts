import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { afterAll, afterEach, beforeEach, describe, expect, it } from 'vitest'
import { k3sDisabling } from '../../../../roles/k3s_upgrade/functions/components.js'
import { shellNames } from '../../../lab/modules/shells.js'
import { localController, runModule, shellNamed, shells } from '../../../support/cases.js'
import { findModule } from '../../../support/library.js'
import { localHost } from '../../../support/local-host.js'
import { readStoredFiles } from '../../../support/stored.js'

let dir: string
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'tsplay-node-files-'))
})
afterEach(() => rmSync(dir, { recursive: true }))

const at = (name: string) => join(dir, name)
const read = (name: string) => readFileSync(at(name), 'utf8')

const available = shells()
afterAll(() => {
  for (const shell of available) shell.close()
})

describe.each(shellNames)('under %s', (shell) => {
  const { argv, env } = shellNamed(available, shell)
  const run = async (module: string, args: object) =>
    (
      await runModule(
        findModule(module)!,
        args,
        { host: localHost(argv, env), controller: localController(dir) },
        true,
      )
    ).fields
  const checkpoint = (args: object) => run('kube_checkpoint', { dir, part: 'node', ...args })
  const save = (mark: string | null) => checkpoint({ mark, paths: ['a b', 'link', 'files', 'new'].map(at) })

  it('k3s_token_info reads the token of a token-file', async () => {
    writeFileSync(at('token'), 'K10abc::abcdef.0123456789abcdef\n')
    const installation = { unit: null, sources: [], settings: { 'token-file': at('token') } }
    expect(await run('k3s_token_info', { installation })).toMatchObject({
      text: 'K10abc::abcdef.0123456789abcdef',
    })
  })

  it('kube_checkpoint restores files, modes, link targets and directories, and deletes new files', async () => {
    writeFileSync(at('a b'), 'old', { mode: 0o600 })
    writeFileSync(at('target'), 'old')
    symlinkSync('target', at('link'))
    mkdirSync(at('files'))
    writeFileSync(at('files/one'), 'old')
    await save('first')
    for (const name of ['a b', 'link', 'files/one', 'files/two', 'new']) writeFileSync(at(name), 'bad')
    expect(await checkpoint({ state: 'restored' })).toEqual({
      mark: 'first',
      paths: ['a b', 'link', 'files', 'new'].map(at),
    })
    expect([read('a b'), read('target'), read('files/one')]).toEqual(['old', 'old', 'old'])
    expect([statSync(at('a b')).mode & 0o777, readlinkSync(at('link'))]).toEqual([0o600, 'target'])
    expect([readdirSync(at('files')), existsSync(at('new'))]).toEqual([['one'], false])
    expect((await checkpoint({ state: 'restored' })).paths).toEqual([])
  })

  it.each([
    [null, 'old'],
    ['first', 'old'],
    ['second', 'later'],
  ])('after a save with the mark %s, kube_checkpoint restores the %s file', async (mark, content) => {
    writeFileSync(at('a b'), 'old')
    await save('first')
    writeFileSync(at('a b'), 'later')
    await save(mark)
    writeFileSync(at('a b'), 'bad')
    await checkpoint({ state: 'restored' })
    expect(read('a b')).toBe(content)
  })

  it('a save without paths deletes the checkpoint', async () => {
    await save('first')
    await checkpoint({ mark: null })
    expect([readdirSync(dir), await checkpoint({ state: 'restored' })]).toEqual([
      [],
      { mark: null, paths: [] },
    ])
  })

  describe('kube_unproven', () => {
    const controllers = [{ name: 'kube-scheduler', lease: null }]
    const record = (args: object) => run('kube_unproven', { dir, ...args })
    const look = async () => (await run('kube_unproven_info', { dir, unit: 'kubelet' })).look
    const turn = async (content: string, reversible = true) => {
      await save(read('a b'))
      await record({ state: 'begun', controllers, reversible })
      writeFileSync(at('a b'), content)
      await record({ state: 'changed' })
      await checkpoint({ state: 'absent' })
    }
    const restore = () => checkpoint({ part: 'controllers', state: 'restored' })
    beforeEach(() => writeFileSync(at('a b'), 'proven'))

    it('keeps the last proven files through several turns', async () => {
      await turn('first')
      await turn('second')
      expect(await look()).toMatchObject({ controllers, canRestore: true, isStandby: false })
      expect([(await restore()).mark, read('a b')]).toEqual(['proven', 'proven'])
    })

    it('restores the stored record', async () => {
      const files = JSON.parse(readStoredFiles('unproven-controllers', { PROJECT: dir })['checkpoint.json']!)
      for (const [name, content] of Object.entries<string>(files)) {
        mkdirSync(dirname(at(name)), { recursive: true })
        writeFileSync(at(name), content)
      }
      expect(await look()).toMatchObject({ controllers, canRestore: true })
      expect([(await restore()).mark, read('a b')]).toEqual(['proven', 'proven'])
    })

    it('never leads back past a change that cannot be undone', async () => {
      await turn('first')
      await turn('encrypted', false)
      expect(await look()).toMatchObject({ controllers, canRestore: false })
    })

    it('never leads back past the change of another command', async () => {
      await turn('first')
      writeFileSync(at('a b'), 'new token')
      expect(await look()).toMatchObject({ canRestore: false })
      await turn('second')
      await restore()
      expect(read('a b')).toBe('new token')
    })

    it('is deleted by the rollback of its only turn', async () => {
      await save('proven')
      await record({ state: 'begun', controllers, reversible: true })
      await record({ state: 'undone' })
      expect(await look()).toMatchObject({ controllers: [] })
    })

    it('remembers a standby and a crash until the next turn', async () => {
      await turn('first')
      await record({ state: 'standby' })
      await record({ state: 'crashed', error: 'its error' })
      expect(await look()).toMatchObject({ isStandby: true, crash: 'its error' })
      await turn('second')
      expect(await look()).toMatchObject({ isStandby: false, crash: null })
    })
  })

  it('kube_manifest_file returns names, and no content', async () => {
    writeFileSync(
      at('m.yaml'),
      'apiVersion: v1\nkind: Secret\nmetadata: { name: a }\nstringData: { key: hidden }\n---\n',
    )
    expect(await run('kube_manifest_file', { path: at('m.yaml') })).toEqual({
      manifest: {
        name: 'm.yaml',
        former: [{ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'a', namespace: 'default' } }],
      },
    })
    expect(await run('kube_manifest_file', { path: at('none.yaml') })).toHaveProperty('manifest.former', [])
  })

  it('k3s_disabled_components finds the disabled manifests that still exist', async () => {
    mkdirSync(at('server/manifests'), { recursive: true })
    for (const name of ['traefik', 'coredns']) writeFileSync(at(`server/manifests/${name}.yaml`), '')
    const args = { disable: ['traefik', 'local-storage'], data_dir: dir, kubectl: 'false' }
    expect(await run('k3s_disabled_components', args)).toEqual({
      removals: [{ component: 'traefik', found: null }],
    })
  })

  it('k3s_disabled_components ignores the manifests that a crashing server has left', async () => {
    mkdirSync(at('server/manifests'), { recursive: true })
    for (const name of ['traefik', 'coredns']) writeFileSync(at(`server/manifests/${name}.yaml`), '')
    const args = k3sDisabling({ disable: ['traefik'] }, { disable: ['traefik', 'coredns'] })
    expect(await run('k3s_disabled_components', { ...args, data_dir: dir, kubectl: 'false' })).toEqual({
      removals: [{ component: 'coredns', found: null }],
    })
  })
})
