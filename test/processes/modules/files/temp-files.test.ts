import { readdirSync, utimesSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { play, temporaryFolder } from '../../../support/playbook.js'

it('removes temporary files older than an hour, but keeps the lock file', async () => {
  const dir = temporaryFolder({ '.tsplay.lock': 'lock', '.tsplay.old': 'part', '.tsplay.new': 'part' })
  const hoursAgo = new Date(Date.now() - 7_200_000)
  for (const name of ['.tsplay.lock', '.tsplay.old']) utimesSync(join(dir, name), hoursAgo, hoursAgo)
  const { exitCode } = await play(`- hosts: web
  gather_facts: false
  tasks: [{ copy: { content: x, dest: ${dir}/file } }]
`)
  expect(exitCode).toBe(0)
  expect(readdirSync(dir).sort()).toEqual(['.tsplay.lock', '.tsplay.new', 'file'])
})
