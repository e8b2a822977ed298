import { existsSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { makeDirectory } from '../../../runner/secrets/make-directory.js'
import { temporaryFolder } from '../../support/playbook.js'

it('creates missing directories with the mode, and does not change existing ones', () => {
  const folder = temporaryFolder()
  makeDirectory(join(folder, 'a/b/c'), 0o700)
  makeDirectory(join(folder, 'a/b'), 0o755)
  expect(statSync(join(folder, 'a/b')).mode & 0o777).toBe(0o700)
  expect(existsSync(join(folder, 'a/b/c'))).toBe(true)
})

it('fails if the path contains a file or a dangling symlink', () => {
  const folder = temporaryFolder()
  writeFileSync(join(folder, 'file'), '')
  symlinkSync('nothing', join(folder, 'link'))
  for (const path of ['file', 'file/below', 'link', 'link/below'])
    expect(() => makeDirectory(join(folder, path)), path).toThrow(/EEXIST|ENOTDIR/)
})
