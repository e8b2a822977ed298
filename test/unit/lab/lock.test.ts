import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { claim } from '../../lab/lock.js'
import { refOf } from '../../lab/process.js'

it('refuses a claim while its holder runs, and takes it over afterwards', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'tsplay-lock-'))
  const holder = spawn('sleep', ['300'])
  onTestFinished(() => {
    holder.kill()
    rmSync(dir, { recursive: true })
  })
  await once(holder, 'spawn')
  const [taken, free] = [join(dir, 'taken'), join(dir, 'free')]
  symlinkSync(JSON.stringify(refOf(holder.pid!)), taken)
  expect([claim(taken), claim(free), claim(free)]).toEqual([false, true, true])
  holder.kill()
  await once(holder, 'exit')
  expect(claim(taken)).toBe(true)
})
