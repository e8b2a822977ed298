import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import {
  bootstrapPaths,
  readShared,
  reconcile,
  type SharedFiles,
} from '../../lab/k3s/src/operations/sharedFiles.js'
import { writeUsers } from '../../lab/k3s/src/operations/users.js'

const now = Date.now()
const paths = bootstrapPaths(false)
let serverDir = ''
const file = (name: string): string => path.join(serverDir, name)

/** Returns the shared files as another server would have stored them, all with the given modification time. */
const shared = (time: number): SharedFiles =>
  Object.fromEntries(paths.map((name) => [name, { time, content: `${name}, shared` }]))

beforeEach(() => {
  serverDir = fs.mkdtempSync(path.join(os.tmpdir(), 'k3s-server-'))
  vi.spyOn(process.stderr, 'write').mockReturnValue(true)
})
afterEach(() => {
  vi.restoreAllMocks()
  fs.rmSync(serverDir, { recursive: true })
})

describe('files that all servers share', () => {
  it('are created if missing, with their modification times', () => {
    reconcile(serverDir, shared(now - 60_000), paths)
    expect(fs.readFileSync(file('cred/passwd'), 'utf8')).toBe('cred/passwd, shared')
    expect(fs.statSync(file('cred/passwd')).mtimeMs).toBeCloseTo(now - 60_000, -1)
    expect(fs.statSync(file('tls/server-ca.crt')).mode & 0o777).toBe(0o600)
  })

  it('are replaced by newer versions from the datastore', () => {
    reconcile(serverDir, shared(now - 60_000), paths)
    const newer = { ...shared(now - 60_000), 'cred/passwd': { time: now, content: 'rotated' } }
    reconcile(serverDir, newer, paths)
    expect(readShared(serverDir, ['cred/passwd'])['cred/passwd']?.content).toBe('rotated')
  })

  it('make k3s exit if the local copy is newer than the datastore', () => {
    reconcile(serverDir, shared(now - 60_000), paths)
    writeUsers(serverDir, 'new-token', undefined)
    expect(() => reconcile(serverDir, shared(now - 60_000), paths)).toThrow(
      `${file('cred/passwd')} newer than datastore and could cause a cluster outage. Remove the file(s) from disk and restart to be recreated from datastore.`,
    )
    fs.rmSync(file('cred/passwd'))
    expect(() => reconcile(serverDir, shared(now - 60_000), paths)).not.toThrow()
  })

  it('tolerate a small clock skew between servers', () => {
    reconcile(serverDir, shared(now), paths)
    fs.writeFileSync(file('cred/passwd'), 'other')
    fs.utimesSync(file('cred/passwd'), now / 1000 + 2, now / 1000 + 2)
    expect(() => reconcile(serverDir, shared(now), paths)).not.toThrow()
  })
})

it('writes the passwd file as k3s does, and does not rewrite it if unchanged', () => {
  writeUsers(serverDir, 'secret', 'for,agents')
  expect(fs.readFileSync(file('cred/passwd'), 'utf8')).toBe(
    '"for,agents",node,node,k3s:agent\nsecret,server,server,k3s:server\n',
  )
  const { mtimeMs } = fs.statSync(file('cred/passwd'))
  writeUsers(serverDir, 'secret', 'for,agents')
  expect(fs.statSync(file('cred/passwd')).mtimeMs).toBe(mtimeMs)
})
