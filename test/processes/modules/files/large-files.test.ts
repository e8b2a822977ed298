import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { copy } from '../../../../runner/modules/files/copy.js'
import { probeFile } from '../../../../runner/modules/files/lib/probe.js'
import { localController, runModule, shells } from '../../../support/cases.js'
import { localHost } from '../../../support/local-host.js'

const dir = mkdtempSync(join(tmpdir(), 'tsplay-large-'))
const bytes = Buffer.alloc(5 * 1024 * 1024, 'k3s\0')
writeFileSync(join(dir, 'large'), bytes)
const writeOpensslStub = (folder: string, text: string): string => {
  mkdirSync(join(dir, folder))
  writeFileSync(join(dir, folder, 'openssl'), `#!/bin/sh\n${text}\n`, { mode: 0o755 })
  return join(dir, folder)
}
/** A marker file that the failing openssl stub creates when it is called. */
const called = join(dir, 'called')
const failingStubDir = writeOpensslStub('failing', `: >'${called}'; echo 0123 half; exit 1`)

const available = shells()
afterAll(() => {
  for (const shell of available) shell.close()
  rmSync(dir, { recursive: true })
})

describe.each(available)('$name', ({ argv, env }) => {
  const hosts = {
    'with what the host has': localHost(argv, env),
    'with an openssl that fails': localHost(argv, { ...env, PATH: `${failingStubDir}:${env.PATH}` }),
  }
  test.each(Object.entries(hosts))('%s, copying a large file is idempotent', async (_how, host) => {
    const args = { src: 'large', dest: join(dir, 'to'), mode: '0600' }
    const context = { host, controller: localController(dir) }
    const first = await runModule(copy, args, context, true)
    expect(first.change?.summary).toEqual([`create ${join(dir, 'to')}`])
    expect(readFileSync(join(dir, 'to')).equals(bytes)).toBe(true)
    expect((await runModule(copy, args, context, true)).change).toBeUndefined()
    rmSync(join(dir, 'to'))
  })

  test('the checksum for large files equals the regular checksum', async () => {
    for (const host of Object.values(hosts)) {
      const [large, regular] = await Promise.all(
        [true, false].map((large) => probeFile(host, { path: join(dir, 'large'), large })),
      )
      expect(large!.file.sha256).toBe(regular!.file.sha256)
    }
    expect(readFileSync(called, 'utf8')).toBe('')
  })
})
