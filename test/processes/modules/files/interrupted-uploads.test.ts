import { createHash } from 'node:crypto'
import { closeSync, openSync, readdirSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { play, temporaryFolder } from '../../../support/playbook.js'

const megabytes = 1024 * 1024

function folderWith(size: number) {
  const dir = temporaryFolder({ 'to/.keep': '', 'files/large': '' })
  truncateSync(join(dir, 'files/large'), size)
  return dir
}

const copyTo = (dir: string, more = '') => `
- hosts: web
  gather_facts: false
  tasks: [{ copy: { src: large, dest: ${join(dir, 'to/large')} }${more} }]
`

it('an upload that exceeds the task timeout leaves no temporary file', async () => {
  const dir = folderWith(300 * megabytes)
  const { exitCode, stdout } = await play(copyTo(dir, ', timeout: 0.05'), { dir })
  expect(exitCode).toBe(2)
  expect(stdout).toContain('timed out after 0.05 s')
  expect(readdirSync(join(dir, 'to'))).toEqual(['.keep'])
})

it('an upload removes stale temporary files for the same destination, unless they are open', async () => {
  const dir = folderWith(megabytes)
  const path = createHash('sha256').update(join(dir, 'to/large')).digest('hex').slice(0, 12)
  const names = {
    left: `.tsplay.${path}-00000000-0000000000`,
    open: `.tsplay.${path}-11111111-1111111111`,
    ofAnother: `.tsplay.${path.replace(/./g, 'a')}-00000000-0000000000`,
  }
  for (const name of Object.values(names)) writeFileSync(join(dir, 'to', name), 'part')
  const open = openSync(join(dir, 'to', names.open), 'r')
  const { exitCode } = await play(copyTo(dir), { dir })
  closeSync(open)
  expect(exitCode).toBe(0)
  expect(readdirSync(join(dir, 'to')).sort()).toEqual(['.keep', names.open, names.ofAnother, 'large'].sort())
})
