import { expect, test } from 'vitest'
import { createQueryHost } from '../../../../runner/engine/host/batched-queries.js'
import { createRemote } from '../../../../runner/engine/host/remote.js'
import type { Connection } from '../../../../runner/transport/transport.js'

const queryHost = createQueryHost()

test('rejects a query whose output was truncated', async () => {
  const stdout = Buffer.from('a\nb')
  const outcome = { kind: 'exited', code: 0, stdout, stderr: Buffer.alloc(0), truncated: true }
  const connection = { run: async () => outcome } as unknown as Connection
  const signal = new AbortController().signal
  const connect = async () => connection
  const host = createRemote(connection, {
    name: 'h',
    user: 'u',
    environment: {},
    signal,
    ask: queryHost,
    connect,
  })
  await expect(host.query({ body: 'x' })).rejects.toThrow(
    'too much (3 bytes), so the state of the host is unknown',
  )
  expect((await host.run({ body: 'x' })).truncated).toBe(true)
})

test('aborts a hanging upload when the task times out', async () => {
  const connection = {
    upload: (_content: unknown, _path: string, { signal }: { signal: AbortSignal }) =>
      new Promise((resolve) => signal.addEventListener('abort', () => resolve({ kind: 'aborted' }))),
  } as unknown as Connection
  const { signal } = new AbortController()
  const options = {
    name: 'h',
    user: 'u',
    environment: {},
    signal,
    ask: queryHost,
    connect: async () => connection,
  }
  const host = createRemote(connection, { ...options, timeoutMs: 50 })
  await expect(host.upload(Buffer.from('x'), '/f')).rejects.toThrow('timed out after 0.05 s')
  await expect(host.upload(Buffer.from('x'), '/f')).rejects.toThrow('timed out after 0.05 s')
})

test('acquires the lock before uploading, because the lock holder could remove the file', async () => {
  const steps: string[] = []
  const done = { kind: 'exited', code: 0, stdout: Buffer.alloc(0), stderr: Buffer.alloc(0), truncated: false }
  const step = (name: string, ms: number) => async () => {
    await new Promise((resolve) => setTimeout(resolve, ms))
    steps.push(name)
    return done
  }
  const connection = { lock: step('lock', 100), upload: step('upload', 0) } as unknown as Connection
  const { signal } = new AbortController()
  const options = {
    name: 'h',
    user: 'u',
    environment: {},
    signal,
    ask: queryHost,
    connect: async () => connection,
  }
  // Waiting for the lock does not count towards the task's timeout.
  await createRemote(connection, { ...options, exclusive: true, timeoutMs: 50 }).upload(
    Buffer.from('x'),
    '/f',
  )
  await createRemote(connection, options).upload(Buffer.from('x'), '/f')
  expect(steps).toEqual(['lock', 'upload', 'upload'])
})
