import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { shellNames } from '../../../lab/modules/shells.js'
import { localController, runModule, shellNamed, shells } from '../../../support/cases.js'
import { findModule } from '../../../support/library.js'
import { localHost } from '../../../support/local-host.js'
import { temporaryFolder } from '../../../support/playbook.js'

const names = ['a', 'b', 'c']

const available = shells()
afterAll(() => {
  for (const { close } of available) close()
})

describe.each(shellNames)('kubeadm_images under %s', (shell) => {
  const { argv, env } = shellNamed(available, shell)

  /** `ctr` runs the script, and then appends the archive to the file `imported`. */
  function setUp(script: string) {
    const dir = temporaryFolder(Object.fromEntries(names.map((name) => [`${name}.tar`, `${name}\0`])))
    const [directory, log] = [join(dir, 'host'), join(dir, 'imported')]
    mkdirSync(directory)
    writeFileSync(join(dir, 'ctr'), `#!/bin/sh\n${script}\nhead -c 1 "$5" >>${log}\n`, { mode: 0o755 })
    const imported = () => (existsSync(log) ? readFileSync(log, 'utf8') : '')
    const host = localHost(argv, { ...env, PATH: `${dir}:${env.PATH}` })
    const images = names.map((name) => ({
      name: `${name}.tar`,
      src: join(dir, `${name}.tar`),
      record: `${name}.tar-2`,
    }))
    const run = (apply: boolean, isInterrupted = () => false) =>
      runModule(
        findModule('kubeadm_images')!,
        { runtime: 'containerd', directory, images },
        { host: { ...host, isInterrupted }, controller: localController(dir) },
        apply,
      )
    return { run, imported, directory, files: () => readdirSync(directory).sort() }
  }

  it('imports an archive while it copies the next, and leaves only the new markers', async () => {
    const { run, imported, directory, files } = setUp(
      '[ "$5" != ./a.tar ] || until [ -e b.tar ]; do sleep 0.05; done',
    )
    writeFileSync(join(directory, 'a.tar-1'), '')
    expect((await run(false)).change?.summary).toEqual(['import a.tar', 'import b.tar', 'import c.tar'])
    expect(files()).toEqual(['a.tar-1'])
    await run(true)
    expect([imported(), files()]).toEqual(['abc', ['a.tar-2', 'b.tar-2', 'c.tar-2']])
  })

  it('stops at an archive that cannot be imported, and writes no marker for it', async () => {
    const { run, imported, files } = setUp('[ "$5" != ./b.tar ] || { echo damaged >&2; exit 1; }')
    await expect(run(true)).rejects.toThrow(/import b\.tar.*damaged/)
    expect([imported(), files()]).toEqual(['a', ['a.tar-2', 'b.tar', 'c.tar']])
  })

  it('starts no further import after an interruption', async () => {
    const { run, imported } = setUp('')
    await expect(run(true, () => imported() !== '')).rejects.toThrow('interrupted')
    expect(imported()).toBe('a')
  })
})
