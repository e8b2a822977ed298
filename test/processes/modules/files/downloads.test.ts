import { createHash } from 'node:crypto'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, test } from 'vitest'
import { fetchFile } from '../../../../runner/modules/files/lib/bring.js'
import { shells } from '../../../support/cases.js'
import { localHost } from '../../../support/local-host.js'

const dir = mkdtempSync(join(tmpdir(), 'tsplay-downloads-'))
/** Two and a half chunks. The period of the text does not divide a chunk, so each chunk is different. */
const bytes = Buffer.alloc(2.5 * 1024 * 1024, 'backup\n')
const sha256 = createHash('sha256').update(bytes).digest('hex')

const available = shells()
afterAll(() => {
  for (const shell of available) shell.close()
  rmSync(dir, { recursive: true })
})

describe.each(available)('$name', ({ argv, env }) => {
  describe.each([
    { name: 'with a checksum', sha256 },
    { name: 'without a checksum', sha256: undefined },
  ])('$name', ({ sha256 }) => {
    /** Downloads `content` over an old file, after a probe that saw `bytes`. */
    function download(content: Buffer) {
      const root = mkdtempSync(join(dir, 'controller-'))
      const [source, target] = [`${root}.source`, join(root, 'backup')]
      writeFileSync(source, content)
      writeFileSync(target, 'old')
      const done = fetchFile(localHost(argv, env), source, { target, root, sha256, size: bytes.length })
      return { root, target, done }
    }

    test('a file of several chunks arrives whole', async () => {
      const { target, done } = download(bytes)
      await done
      expect(readFileSync(target).equals(bytes)).toBe(true)
    })

    test('a short download fails, and keeps the old file', async () => {
      const { root, target, done } = download(bytes.subarray(0, -1))
      await expect(done).rejects.toThrow('was changed while it was read')
      expect(readFileSync(target, 'utf8')).toBe('old')
      expect(readdirSync(root)).toEqual(['backup'])
    })
  })
})
