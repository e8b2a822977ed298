import { spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { play, temporaryFolder } from '../../support/playbook.js'

const schema = join(import.meta.dirname, 'junit.xsd')
const linter = 'xmllint'
const hasLinter = spawnSync(linter, ['--version']).status === 0

it.skipIf(!hasLinter).each([
  ['without a failure', 0, '[{ ping: }, { command: "echo <&>]]>", when: false }]', {}],
  ['with failures', 2, '[{ shell: "printf \'\\\\033[1m<b>&\\\\001\'; exit 3" }]', {}],
  [
    'with an unreachable host',
    4,
    '[{ ping: , vars: { ansible_connection: ssh, ansible_host: 127.0.0.1, ansible_port: PORT } }]',
    {},
  ],
  ['that was interrupted', 130, '[{ name: long, command: sleep 0.5 }, { ping: }]', { interruptAt: '"long"' }],
])('--report junit writes valid XML for a run %s', async (_, code, tasks, options) => {
  const dir = temporaryFolder()
  const report = join(dir, 'run.xml')
  // A local server that closes every connection, to make the host unreachable.
  const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const site = `- { name: "a <play> & more", hosts: web, gather_facts: false, tasks: ${tasks.replace('PORT', String(port))} }\n`
  const ran = await play(site, { dir, args: ['--report', `junit=${report}`, '--timeout', '1'], ...options })
  expect(ran.exitCode, ran.stderr).toBe(code)
  const { status, stderr } = spawnSync(linter, ['--noout', '--schema', schema, report], {
    encoding: 'utf8',
  })
  expect(status, stderr).toBe(0)
})

it.each([
  ['ping:', 0],
  ['fail:', 1],
])('--report junit counts no rescued failure; the rescue is %s', async (rescue, failures) => {
  const dir = temporaryFolder()
  const site = `- { hosts: web, gather_facts: false, tasks: [{ block: [{ fail: }], rescue: [{ ${rescue} }] }] }`
  await play(site, { dir, args: ['--report', `junit=${dir}/run.xml`] })
  const xml = readFileSync(`${dir}/run.xml`, 'utf8')
  expect(xml).toContain(`failures="${failures}"`)
  expect(xml.split('<failure ')).toHaveLength(failures + 1)
})
