import { randomBytes } from 'node:crypto'
import { readdirSync, readlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { describe, expect, it } from 'vitest'
import { createSharedReads } from '../../../../runner/engine/host/shared-reads.js'
import { temporaryFolder } from '../../../support/playbook.js'

const mebibyte = 1024 * 1024

function fileOf(bytes: number): { path: string; content: Buffer } {
  const path = join(temporaryFolder(), `${bytes}`)
  const content = randomBytes(bytes)
  writeFileSync(path, content)
  return { path, content }
}

/** Counts this process's open descriptors for a file. */
const countOpenDescriptors = (path: string): number =>
  readdirSync('/proc/self/fd').filter((fd) => {
    try {
      return readlinkSync(`/proc/self/fd/${fd}`) === path
    } catch {
      return false
    }
  }).length

describe('createSharedReads', () => {
  it.each([0, 1, 256 * 1024, 256 * 1024 + 1, 3 * mebibyte])(
    'delivers all %i bytes to every reader',
    async (bytes) => {
      const { path, content } = fileOf(bytes)
      const stream = createSharedReads()
      for (const got of await Promise.all([1, 2, 3].map(() => buffer(stream(path)))))
        expect(got.equals(content)).toBe(true)
      expect(countOpenDescriptors(path)).toBe(0)
    },
  )

  it('opens the file once and delivers the same bytes to a slow reader', async () => {
    const { path, content } = fileOf(12 * mebibyte)
    const stream = createSharedReads()
    const slow = stream(path)
    const first = (await slow.iterator({ destroyOnReturn: false }).next()).value as Buffer
    expect((await buffer(stream(path))).equals(content)).toBe(true)
    expect(countOpenDescriptors(path)).toBe(1)
    expect(Buffer.concat([first, await buffer(slow)]).equals(content)).toBe(true)
    expect(countOpenDescriptors(path)).toBe(0)
  })

  it('closes the file when a reader stops early, and rejects for a missing file', async () => {
    const { path } = fileOf(2 * mebibyte)
    const stream = createSharedReads()
    for await (const piece of stream(path)) if (piece) break
    await expect.poll(() => countOpenDescriptors(path)).toBe(0)
    await expect(buffer(stream(`${path}-none`))).rejects.toThrow('ENOENT')
    await expect(buffer(stream(`${path}-none`))).rejects.toThrow('ENOENT')
  })
})
