import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { play, temporaryFolder } from '../../../support/playbook.js'

const hostCount = 8
/** An inventory whose hosts are all local, so they edit the same file: either directly or delegated to `hub`. */
const inventory = (delegate: string) =>
  JSON.stringify({
    web: {
      vars: { ansible_connection: 'local' },
      hosts: Object.fromEntries(Array.from({ length: hostCount }, (_, at) => [`h${at + 1}`, null])),
    },
    ...(delegate === 'hub' && { other: { hosts: { hub: { ansible_connection: 'local' } } } }),
  })

const key = (name: string) =>
  `ssh-ed25519 AAAA${Buffer.from(name.padEnd(36, 'x')).toString('base64')} ${name}`

it.each([
  ['lineinfile', 'line: "<%= inventory_hostname %>", create: true', false],
  ['lineinfile', 'line: "<%= inventory_hostname %>"', true],
  [
    'blockinfile',
    'block: "<%= inventory_hostname %>", marker: "# {mark} <%= inventory_hostname %>", create: true',
    false,
  ],
  ['ini_file', 'section: a, option: "<%= inventory_hostname %>", value: 1', false],
  ['authorized_key', `user: root, key: "<%= keys[inventory_hostname] %>"`, false],
])('concurrent %s edits of one file are all kept: %s', async (module, args, isPresent) => {
  for (const delegate of ['hub', '']) {
    const dir = temporaryFolder(isPresent ? { shared: 'first\n' } : {})
    const keys = Object.fromEntries(
      Array.from({ length: hostCount }, (_, at) => [`h${at + 1}`, key(`h${at + 1}`)]),
    )
    const ran = await play(
      `
- hosts: web
  gather_facts: false
  vars: { keys: ${JSON.stringify(keys)} }
  tasks:
    - ${module}: { path: ${join(dir, 'shared')}, ${args} }
      ${delegate === '' ? '' : `delegate_to: ${delegate}`}
`,
      { files: { 'inventory.yaml': inventory(delegate) } },
    )
    expect(ran.exitCode).toBe(0)
    expect(ran.trace.filter((line) => line.endsWith('changed'))).toHaveLength(hostCount)
    const text = readFileSync(join(dir, 'shared'), 'utf8')
    for (let at = 1; at <= hostCount; at++) expect(text).toMatch(new RegExp(`\\bh${at}\\b`))
    expect(readdirSync(dir)).toEqual(['shared'])
  }
})

it('two changes within one second create two backups', async () => {
  const dir = temporaryFolder({ file: 'original\n' })
  await play(`
- hosts: web
  gather_facts: false
  tasks:
    - lineinfile: { path: ${join(dir, 'file')}, line: one, backup: true }
    - lineinfile: { path: ${join(dir, 'file')}, line: two, backup: true }
`)
  const backups = readdirSync(dir).filter((name) => name.endsWith('~'))
  expect(backups.map((name) => readFileSync(join(dir, name), 'utf8')).sort()).toEqual([
    'original\n',
    'original\none\n',
  ])
})
