import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { expect, it } from 'vitest'
import { localRemote } from '../../../../runner/transport/session/local.js'
import { uploadFile } from '../../../../runner/transport/session/upload.js'
import { temporaryFolder } from '../../../support/playbook.js'

it('an upload removes its partial file when the connection drops, without help from the shell', async () => {
  const path = join(temporaryFolder(), 'part')
  const content = new Readable({ read: () => {} })
  content.push('half')
  // Closing the channel closes the program's stdin and stdout, as happens when sshd exits.
  const abort = new AbortController()
  const upload = uploadFile(localRemote(), content, path, { signal: abort.signal })
  await expect.poll(() => existsSync(path) && readFileSync(path, 'utf8'), { timeout: 20_000 }).toBe('half')
  abort.abort()
  expect(await upload).toEqual({ kind: 'aborted' })
  await expect.poll(() => existsSync(path), { timeout: 20_000 }).toBe(false)
})
