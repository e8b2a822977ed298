import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { expect, it } from 'vitest'
import { replacedRole } from '../../../runner/library/copies.js'
import { shippedFolder } from '../../../runner/library/shipped-folder.js'
import { allTasks } from '../../../runner/playbook/check/index.js'
import { loadPlan } from '../../../runner/playbook/load.js'
import { diskFiles } from '../../../runner/syntax/files.js'
import { play, temporaryFolder } from '../../support/playbook.js'
import { filesOfRun } from '../../support/shipped-files.js'

const inventories = [resolve(import.meta.dirname, '../../../inventories/ha.yaml')]
const load = (cwd: string, playbook: string) =>
  loadPlan({ cwd, inventories, playbooks: [playbook], extraVars: new Map(), files: filesOfRun() }).plan

it('prefers a role copy with the current name to one with the former name', async () => {
  const debugTask = (msg: string) => `- debug: { msg: ${msg} }\n`
  const files = {
    'roles/k3s_status/tasks/main.yaml': debugTask('former'),
    'roles/kube_status/tasks/main.yaml': debugTask('current'),
  }
  const ran = await play('- { hosts: h1, gather_facts: false, roles: [kube_status] }\n', { files })
  expect(ran.messages).toEqual(['h1: current'])
})

it('does not report a role as a copy if the run uses no shipped role', async () => {
  const files = { 'roles/firewall/tasks/main.yaml': '- debug: { msg: <%= missing %> }\n' }
  const { stderr } = await play('- { hosts: h1, roles: [firewall] }\n', { files })
  expect(stderr).toContain('[undefined-variable]')
  expect(stderr).not.toContain('[role-copy]')
})

it('lets a copied role read a file of a shipped role through a relative path', async () => {
  const task =
    '- copy: { src: <%= role_path %>/../k3s_server/files/user-copies.sh, dest: <%= playbook_dir %>/out }\n'
  const dir = temporaryFolder({ 'roles/k3s_reset/tasks/main.yaml': task })
  const ran = await play('- { hosts: h1, gather_facts: false, roles: [k3s_reset] }\n', { dir })
  expect(ran.exitCode, ran.stdout).toBe(0)
  expect(readFileSync(`${dir}/out`, 'utf8')).toMatch(/^#!/)
})

const jinjaTask = '- debug: msg="own on {{ inventory_hostname }}"\n'
const namesakes = Object.fromEntries(
  ['k3s_server', 'k3s_agent', 'k3s_upgrade'].map((role) => [`roles/${role}/tasks/main.yml`, jinjaTask]),
)

it("skips Ansible's roles with the names of shipped roles in a shipped playbook", () => {
  const cwd = temporaryFolder(namesakes)
  const tasks = load(cwd, 'cluster.yaml').plays.flatMap(allTasks)
  expect(tasks.filter(({ role }) => role?.path.startsWith(cwd))).toEqual([])
})

it('runs such a role in an own playbook', async () => {
  const ran = await play('- { hosts: h1, gather_facts: false, roles: [k3s_server] }\n', { files: namesakes })
  expect(ran.messages).toEqual(['h1: own on h1'])
})

it.each([
  ['k3s_agent', '- debug: { msg: <%= inventory_hostname %> }\n'],
  ['k3s_agent', '- debug: { msg: plain }\n'],
  ['k3s_agent', `# tsplay: jinja\n${jinjaTask}`],
  ['firewall', jinjaTask],
])('replaces the shipped role %s with the tasks %j', (role, tasks) => {
  const cwd = temporaryFolder({ [`roles/${role}/tasks/main.yaml`]: tasks })
  expect(replacedRole(`${cwd}/roles/${role}`, shippedFolder('roles', diskFiles()), diskFiles())).toBe(role)
})
