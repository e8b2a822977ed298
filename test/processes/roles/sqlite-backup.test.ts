import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { fromSqlite, toSqlite } from '../../lab/k3s/src/store/sqlite-file.js'
import { temporaryFolder } from '../../support/playbook.js'

const scripts = resolve(import.meta.dirname, '../../../roles/k3s_backup/files')
/** The scripts run on Linux hosts. macOS lacks `timeout`, and its `mv` has neither `--version` nor `-T`. */
const hasPrograms = ['sqlite3', 'python3', 'timeout', 'mv'].every(
  (name) => spawnSync(name, ['--version']).status === 0,
)
const query = (file: string, sql: string) => execFileSync('sqlite3', [file, sql], { encoding: 'utf8' }).trim()
const old = ['1700000001', '1700000002'].map((time) => `scheduled-${time}-v1.34.1+k3s1`)

/** Returns a server with two old backups. `replaced` has the programs that differ from those of this machine. */
function server(replaced: Record<string, string> = {}) {
  const dir = temporaryFolder({
    token: 'K10a::server:b\n',
    ...Object.fromEntries(old.map((name) => [`tsplay/${name}/token`, 'old'])),
  })
  for (const name of ['bin', 'db', 'tsplay/db-v1.33.0+k3s1']) mkdirSync(`${dir}/${name}`)
  const programs = {
    k3s: 'echo k3s version v1.34.2+k3s1',
    df: 'echo; echo disk 100000 0 100000',
    ...replaced,
  }
  for (const [name, script] of Object.entries(programs)) {
    writeFileSync(`${dir}/bin/${name}`, `#!/bin/sh\n${script}\n`)
    chmodSync(`${dir}/bin/${name}`, 0o755)
  }
  const database = `${dir}/db/state.db`
  query(database, "PRAGMA journal_mode=WAL; CREATE TABLE kine (name); INSERT INTO kine VALUES ('first')")
  const env = { ...process.env, PATH: `${dir}/bin:${process.env.PATH}` }
  return {
    dir,
    database,
    backUp: (shell = 'dash', keep = '2', BY_DEFAULT = '') =>
      spawnSync(shell, [`${scripts}/scheduled.sh`, dir, keep, '60', 'k3s'], {
        env: { ...env, BY_DEFAULT },
        encoding: 'utf8',
      }),
    backups: () => readdirSync(`${dir}/tsplay`),
  }
}

describe.skipIf(!hasPrograms).each([
  ['sqlite3', { python3: 'exit 127' }],
  ['Python', { sqlite3: 'exit 127' }],
])('a scheduled backup with %s', (_, programs) => {
  it.each(['dash', 'bash'])('has the committed rows of a database in use, under %s', async (shell) => {
    const { dir, database, backUp, backups } = server(programs)
    const writer = spawn('sqlite3', [database])
    onTestFinished(() => void writer.kill())
    writer.stdin.write(
      "INSERT INTO kine VALUES ('in the log'); BEGIN; INSERT INTO kine VALUES ('open'); SELECT 1;\n",
    )
    await once(writer.stdout, 'data')
    expect(backUp(shell)).toMatchObject({ status: 0, stderr: '' })
    expect(backups()).toEqual([
      'db-v1.33.0+k3s1',
      old[1],
      expect.stringMatching(/^scheduled-\d+-v1\.34\.2\+k3s1$/),
    ])
    const backup = `${dir}/tsplay/${backups()[2]}`
    expect(readdirSync(`${backup}/db`)).toEqual(['state.db'])
    expect(query(`${backup}/db/state.db`, 'SELECT name FROM kine')).toBe('first\nin the log')
    expect(readFileSync(`${backup}/token`, 'utf8')).toBe('K10a::server:b\n')
    for (const path of ['', 'token', 'db/state.db'])
      expect(statSync(`${backup}/${path}`).mode & 0o077).toBe(0)
  })

  it.each([2, 4058, 4059, 8150, 300_000])("copies the stand-in's database of %i bytes", (size) => {
    const { dir, database, backUp, backups } = server(programs)
    const text = ''.padEnd(size, '0123456')
    writeFileSync(database, toSqlite(text))
    expect(backUp()).toMatchObject({ status: 0, stderr: '' })
    expect(fromSqlite(readFileSync(`${dir}/tsplay/${backups()[2]}/db/state.db`))).toBe(text)
  })

  it('deletes no backup with a retention of 0', () => {
    const { backUp, backups } = server(programs)
    const before = backups()
    expect(backUp('dash', '0').status).toBe(0)
    expect(backups()).toEqual([...before, expect.stringMatching(/^scheduled-/)])
  })

  it('keeps the old backups if the copy succeeds, but has a damaged index', () => {
    const { database, backUp, backups } = server(programs)
    const before = backups()
    query(database, 'CREATE INDEX names ON kine (name)')
    const bytes = readFileSync(database)
    bytes.write('wrong', bytes.lastIndexOf('first'))
    writeFileSync(database, bytes)
    expect([backUp().status, backups()]).toEqual([1, before])
  })

  it('keeps the old backups if the database is damaged', () => {
    const { database, backUp, backups } = server(programs)
    const before = backups()
    writeFileSync(database, readFileSync(database).fill(7, 4096))
    expect(backUp()).toMatchObject({ status: 1, stderr: expect.stringMatching('cannot copy|is damaged') })
    expect(backups()).toEqual(before)
  })
})

it.skipIf(!hasPrograms).each([
  ['install sqlite3', { python3: 'exit 127', sqlite3: 'exit 127' }, {}],
  ['more than 60 s', { timeout: 'exit 124' }, {}],
  ['token is empty', {}, { token: '\n' }],
  ['token is being changed', {}, { '.tsplay-token-before': 'old' }],
])('fails with "%s", and keeps the old backups', (message, programs, files) => {
  const { dir, backUp, backups } = server(programs)
  for (const [name, text] of Object.entries(files)) writeFileSync(`${dir}/${name}`, text)
  const before = backups()
  expect(backUp()).toMatchObject({ status: 1, stderr: expect.stringContaining(message) })
  expect(backups()).toEqual(before)
})

it.skipIf(!hasPrograms).each([
  ['', 5000, 75],
  ['', 6000, 0],
  ['yes', 20_000, 75],
  ['yes', 21_000, 0],
])('with BY_DEFAULT=%s and %i of 100000 KiB free, it ends with %i', (byDefault, free, status) => {
  const { backUp, backups } = server({ df: `echo; echo disk 100000 0 ${free}` })
  const before = backups()
  expect(backUp('dash', '0', byDefault).status).toBe(status)
  expect(backups().length - before.length).toBe(status === 0 ? 1 : 0)
})

it.skipIf(!hasPrograms)('a default backup deletes only other default backups', () => {
  const { dir, backUp, backups } = server()
  writeFileSync(`${dir}/tsplay/${old[1]}/by-default`, '')
  expect(backUp('dash', '1', 'yes').status).toBe(0)
  expect(backups()).toEqual(['db-v1.33.0+k3s1', old[0], expect.stringMatching(/v1\.34\.2/)])
  expect(readdirSync(`${dir}/tsplay/${backups()[2]}`)).toContain('by-default')
})
