import { chmodSync, mkdirSync, mkdtempSync, rmSync, statSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { socketFolder } from '../../../../../runner/transport/ssh/keeper/folder.js'

const base = mkdtempSync(join(tmpdir(), 'tsplay-kept-'))
afterAll(() => rmSync(base, { recursive: true, force: true }))
const runtime = (name: string) => {
  mkdirSync(join(base, name))
  return join(base, name)
}

describe('socketFolder', () => {
  it('creates a directory that only this user can access', () => {
    const folder = socketFolder({ XDG_RUNTIME_DIR: runtime('new') })
    expect(folder).toBe(join(base, 'new/tsplay'))
    expect(statSync(folder!).mode & 0o777).toBe(0o700)
  })

  it('rejects a symlink and a directory that other users can access', () => {
    const open = runtime('open')
    mkdirSync(join(open, 'tsplay'))
    chmodSync(join(open, 'tsplay'), 0o755)
    expect(socketFolder({ XDG_RUNTIME_DIR: open })).not.toBe(join(open, 'tsplay'))
    const link = runtime('link')
    symlinkSync(base, join(link, 'tsplay'))
    expect(socketFolder({ XDG_RUNTIME_DIR: link })).not.toBe(join(link, 'tsplay'))
  })
})
