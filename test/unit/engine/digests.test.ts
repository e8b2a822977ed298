import { createHash, randomBytes } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createDigests } from '../../../runner/engine/digests.js'
import { temporaryFolder } from '../../support/playbook.js'

it('hashes a file of any size, and again after each change', async () => {
  const [digests, path] = [createDigests(), join(temporaryFolder({}), 'file')]
  for (const size of [0, 1, 4096, 2 ** 20, 2 ** 21 + 1]) {
    const content = randomBytes(size)
    writeFileSync(path, content)
    expect(await digests(path)).toEqual({ size, sha256: createHash('sha256').update(content).digest('hex') })
  }
})
