import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { play, temporaryFolder } from '../../../support/playbook.js'

it('switches a symlink to a directory atomically, so a reader always finds a target', async () => {
  const dir = temporaryFolder({ 'a/file': '', 'b/file': '' })
  const switches = Array.from({ length: 20 }, (_, index) => (index % 2 === 0 ? 'a' : 'b'))
  const tasks = switches.map((name) => `    - file: { path: ${dir}/current, src: ${name}, state: link }\n`)
  await play(`- hosts: web\n  gather_facts: false\n  tasks:\n${tasks[0]}`)
  const reader = spawn('sh', [
    '-c',
    'while [ ! -e "$1/stop" ]; do [ -e "$1/current/file" ] || echo missed; done',
    'sh',
    dir,
  ])
  let missed = ''
  reader.stdout.on('data', (text) => {
    missed += String(text)
  })
  const closed = once(reader, 'close')
  const { exitCode, stats } = await play(
    `- hosts: web\n  gather_facts: false\n  tasks:\n${tasks.slice(1).join('')}    - file: { path: ${join(dir, 'stop')}, state: touch }\n`,
  )
  await closed
  expect(missed).toBe('')
  expect([exitCode, stats.h1?.changed]).toEqual([0, 20])
})
