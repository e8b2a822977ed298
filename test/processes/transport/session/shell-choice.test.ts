import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, expect, it } from 'vitest'
import { createTransport } from '../../../../runner/transport/index.js'
import { HostConnection } from '../../../../runner/transport/session/connection.js'
import { localRemote } from '../../../../runner/transport/session/local.js'
import { ShellScheduler } from '../../../../runner/transport/session/shell-choice.js'
import type { Connection } from '../../../../runner/transport/transport.js'
import { exited } from '../../../support/shells.js'
import { type TestServer, testServer } from '../../../support/ssh-server.js'

const folder = mkdtempSync(join(tmpdir(), 'tsplay-unit-'))
let connection: Connection | undefined
let server: TestServer | undefined
afterEach(async () => {
  await connection?.close()
  await server?.close()
  server = undefined
  rmSync(folder, { recursive: true, force: true })
})

it("sends a host's scripts to the same shell while one of them is in flight", () => {
  const choice = new ShellScheduler(3)
  expect([choice.acquire('a'), choice.acquire('a'), choice.acquire('b'), choice.acquire('a')]).toEqual([
    0, 0, 1, 0,
  ])
  choice.release(1, 'b')
  expect([choice.acquire('c'), choice.acquire('b')]).toEqual([1, 2])
})

it('uses the shell with the fewest hosts once the limit is reached', () => {
  const choice = new ShellScheduler(3)
  expect(['a', 'b', 'c', 'd', 'e'].map((host) => choice.acquire(host))).toEqual([0, 1, 2, 0, 1])
  choice.markRefused(2)
  expect(choice.acquire('f')).toBe(0)
  choice.release(2, 'c')
  expect(choice.acquire('c')).toBe(1)
})

/** Runs scripts for two hosts, or independent ones of one host, that can only succeed if they run concurrently. */
async function expectConcurrent(independent = false): Promise<void> {
  const vars = { folder, file: join(folder, 'there') }
  const wait = { body: 'until [ -e "$file" ]; do sleep 0.05; done', vars, timeoutMs: 10_000 }
  const finished = await Promise.all([
    exited(connection!, { ...wait, independent }, { taskOf: 'a' }),
    exited(
      connection!,
      { body: 'mkdir -p "$folder" && : >"$file"', vars },
      { taskOf: independent ? 'a' : 'b' },
    ),
  ])
  expect(finished.map(({ code }) => code)).toEqual([0, 0])
}

it('runs the tasks of several hosts concurrently, both locally and over SSH', async () => {
  connection = new HostConnection(localRemote(), 'me')
  await expectConcurrent()
  await connection.close()
  rmSync(folder, { recursive: true, force: true })
  server = await testServer()
  connection = await createTransport().connect(server.target)
  await expectConcurrent()
})

it("runs an independent script beside the host's others", async () => {
  server = await testServer()
  connection = await createTransport().connect(server.target)
  await expectConcurrent(true)
})

it('runs independent scripts sequentially if the server allows only one session', async () => {
  server = await testServer({ maxSessions: 1 })
  connection = await createTransport().connect(server.target)
  const words = ['a', 'b', 'c', 'd', 'e', 'f']
  const finished = await Promise.all(
    words.map((word) => exited(connection!, { body: `echo ${word}`, independent: true })),
  )
  expect(finished.map(({ stdout }) => stdout)).toEqual(words.map((word) => `${word}\n`))
})

it('runs the tasks sequentially if the server allows only one session', async () => {
  server = await testServer({ maxSessions: 1 })
  connection = await createTransport().connect(server.target)
  const hosts = ['a', 'b', 'c', 'd', 'e', 'f']
  const finished = await Promise.all(hosts.map((taskOf) => exited(connection!, `echo ${taskOf}`, { taskOf })))
  expect(finished.map(({ stdout }) => stdout)).toEqual(hosts.map((host) => `${host}\n`))
})
