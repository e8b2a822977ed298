import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import {
  createReadStream,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { readTar } from '../../../../runner/modules/files/archive/manifest.js'
import { filesOfTar } from '../../../../runner/modules/files/archive/tar-files.js'
import { unarchive } from '../../../../runner/modules/files/unarchive.js'
import { localController, runModule } from '../../../support/cases.js'
import { localHost } from '../../../support/local-host.js'
import { needsTools, pathOf } from '../../../support/tools.js'

const dir = mkdtempSync(join(tmpdir(), 'tsplay-unarchive-'))
const dest = join(dir, 'dest')
let server: Server

beforeAll(async () => {
  mkdirSync(join(dir, 'tool'))
  writeFileSync(join(dir, 'tool/run'), 'one\n')
  execFileSync('tar', ['-czf', 'tool.tgz', 'tool'], { cwd: dir })
  if (pathOf('xz')) execFileSync('tar', ['-cJf', 'tool.tar.xz', 'tool'], { cwd: dir })
  server = createServer((_request, response) => response.end(readFileSync(join(dir, 'tool.tgz'))))
  await once(server.listen(0, '127.0.0.1'), 'listening')
})
afterAll(() => {
  server.close()
  rmSync(dir, { recursive: true })
})
beforeEach(() => {
  rmSync(dest, { recursive: true, force: true })
  mkdirSync(dest)
})

const unpack = async (args: object) => {
  const context = { host: localHost(['dash']), controller: localController(dir) }
  return (await runModule(unarchive, { dest, ...args }, context, true)).fields
}

test.each([
  [
    'a URL',
    () => ({ src: `http://127.0.0.1:${(server.address() as AddressInfo).port}/x`, remote_src: true }),
  ],
  ['a format that only the host can read', () => ({ src: 'tool.tar.xz' })],
])('unpacking %s is idempotent without creates, and leaves no temporary files', async (name, args) => {
  needsTools(name === 'a URL' ? 'curl' : 'xz')
  expect(await unpack(args())).not.toHaveProperty('changed')
  expect(existsSync(join(dest, 'tool/run'))).toBe(true)
  expect(await unpack(args())).toMatchObject({ changed: false })
  expect(readdirSync(dest)).toEqual(['tool'])
  writeFileSync(join(dest, 'tool/run'), 'two\n')
  expect(await unpack(args())).not.toHaveProperty('changed')
  expect(readFileSync(join(dest, 'tool/run'), 'utf8')).toBe('one\n')
})

test.each([
  ['without an end marker', (tar: Buffer) => tar.subarray(0, 1024)],
  ['with trailing bytes', (tar: Buffer) => Buffer.concat([tar, Buffer.from('more')])],
])('reads an archive %s, as GNU tar does', async (_, change) => {
  const tar = change(execFileSync('tar', ['-cf', '-', 'tool/run'], { cwd: dir }))
  expect((await readTar(Readable.from([tar]), () => true)).entries).toMatchObject([{ path: 'tool/run' }])
})

test('closes the stream of a controller archive after reading it', async () => {
  const big = join(dir, 'big.tar')
  // readTar stops at the end marker, so the padding is never consumed.
  writeFileSync(
    big,
    Buffer.concat([execFileSync('tar', ['-cf', '-', 'tool'], { cwd: dir }), Buffer.alloc(1e6)]),
  )
  const stream = createReadStream(big)
  await readTar(stream, () => true)
  expect(stream.destroyed).toBe(true)
})

test.each(['gnu', 'pax', 'ustar'])('reads long names and owners in the format %s', async (format) => {
  const path = `${'d'.repeat(99)}/é${'f'.repeat(60)}`
  const words = [`--format=${format}`, '--owner=ann:7', '--group=dev:8', '--mode=640']
  const tar = execFileSync('tar', [...words, `--transform=s,.*,${path},`, '-cf', '-', 'tool/run'], {
    cwd: dir,
  })
  expect((await readTar(Readable.from([tar]), () => true)).entries).toMatchObject([
    { kind: 'file', path, size: 4, stored: { mode: 0o640, owner: 'ann', group: 'dev' } },
  ])
  expect(filesOfTar(tar)).toEqual(new Map([[path, Buffer.from('one\n')]]))
  expect(() => filesOfTar(tar.subarray(0, tar.indexOf('one\n') + 2))).toThrow(/Truncated/)
})
