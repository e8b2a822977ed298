import { createHash } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { host, isLinux } from './host.js'

const sha256 = (data: string | Buffer) => createHash('sha256').update(data).digest()

describe.runIf(isLinux)('a restore', () => {
  const key = ` /bootstrap/${sha256('secret').toString('hex').slice(0, 12)} `
  const database = Buffer.concat([
    Buffer.alloc(16),
    Buffer.from('edda0ced', 'hex'),
    Buffer.from(key),
    Buffer.alloc(4096),
  ])
  const snapshot = Buffer.concat([database, sha256(database)])

  it.each([
    ['accepts a good snapshot', snapshot, 'secret', 100, true],
    ['refuses an empty file', Buffer.alloc(0), 'secret', 100, false],
    ['refuses a truncated snapshot', snapshot.subarray(0, 2000), 'secret', 100, false],
    ['refuses another token', snapshot, 'other', 100, false],
    ['refuses a full disk', snapshot, 'secret', 1, false],
  ])('%s', (_, content, password, free, isAccepted) => {
    const { write, run } = host({}, { df: `echo; echo disk 100 0 ${free}` })
    write('snapshot', content)
    const { status, stdout } = run('k3s_restore/check-data.sh', ['snapshot', '.'], `${password}\n`)
    expect([status, stdout === '']).toEqual([0, isAccepted])
  })

  it('keeps the database if the archive is damaged', () => {
    const { run, read } = host({ 'server/db/state.db': 'live', 'db.tar': 'damaged' })
    expect(run('k3s_restore/replace-sqlite.sh', ['.', 'db.tar', 'old']).status).toBe(1)
    expect(read('server/db/state.db')).toBe('live')
  })

  it.each([
    ['replace-sqlite.sh', ['.', 'saved', 'old']],
    ['aside.sh', ['.', 'old', 'db']],
  ])('keeps the original data and the snapshots if %s runs twice', (script, args) => {
    const { run, read, list } = host({
      'server/db/state.db': 'live',
      'server/db/snapshots/one': 'kept',
      'saved/state.db': 'saved',
    })
    for (const _ of [1, 2]) expect(run(`k3s_restore/${script}`, args).status).toBe(0)
    expect([list('server/db.old'), read('server/db.old/state.db'), read('server/db/snapshots/one')]).toEqual([
      ['state.db'],
      'live',
      'kept',
    ])
  })
})

it.runIf(isLinux)('no file gets an empty token', () => {
  const { root, run, read } = host({ 'etc/rancher/k3s/config.yaml': 'token: old\n' })
  expect(run('k3s_credentials/replace.sh', ['write', 'k3s', root, root], 'old\n\n').status).toBe(1)
  expect(read('etc/rancher/k3s/config.yaml')).toBe('token: old\n')
})

it.runIf(isLinux)('no scheduled backup is made during a restore', () => {
  const files = { token: 'secret', 'db/state.db': '', 'copy-sqlite.sh': 'mkdir "$2"; : >"$2/state.db"' }
  const { root, run, write, list } = host(files, {
    k3s: 'echo k3s version "v1.$$"',
    df: 'echo; echo disk 9000 0 9000',
  })
  const backUp = () => run('k3s_backup/scheduled.sh', [root, '1', '60', 'k3s']).status
  expect(backUp()).toBe(0)
  const before = list('tsplay')
  write('etc/rancher/k3s/.tsplay-restore', '')
  expect([backUp(), list('tsplay')]).toEqual([1, before])
})
