import { readFileSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { play, temporaryFolder } from '../../../support/playbook.js'

const root = fileURLToPath(new URL('../../../..', import.meta.url))

/** Returns the line of a shipped playbook that matches, without its indentation. */
const lineOf = (playbook: string, pattern: RegExp): string =>
  readFileSync(join(root, 'playbooks', playbook), 'utf8')
    .split('\n')
    .find((line) => pattern.test(line))!
    .trim()

/** Runs a playbook on two servers whose cluster's group has these variables. */
function run(playbook: string, vars: string, files = {}) {
  const dir = temporaryFolder()
  symlinkSync(join(root, 'roles'), join(dir, 'roles'))
  const inventory = `k3s_cluster:
  children: { server: { hosts: { s1: , s2: } } }
  vars: { ansible_connection: local, ${vars} }
`
  return play(playbook, { dir, files: { 'inventory.yaml': inventory, ...files } })
}

it.each([
  ['', 'true'],
  ['drain: false', 'false'],
])('patch.yaml with the variables "%s" has drain %s', async (vars, expected) => {
  const part = `- hosts: s1
  gather_facts: false
  tasks:
    - import_role: { name: kube_reboot, tasks_from: finish }
      when: false
    - debug: { msg: <%= String(drain) %> }
`
  const playbook = `- import_playbook: part.yaml\n  ${lineOf('patch.yaml', /vars:.*drain/)}\n`
  const { messages, stderr } = await run(playbook, vars, { 'part.yaml': part })
  expect(messages, stderr).toEqual([`s1: ${expected}`])
})

it.each([
  ['backup.yaml', /hosts:.*defragment/, 'cluster_context: shop', []],
  ['backup.yaml', /hosts:.*defragment/, 'defragment: true', ['s1', 's2']],
  ['parts/kubeadm/restore.yaml', /hosts:.*snapshot/, 'distribution: kubeadm, snapshot: latest', ['s1', 's2']],
  [
    'parts/kubeadm/restore.yaml',
    /hosts:.*snapshot/,
    'distribution: kubeadm, snapshot: latest, backup: b',
    [],
  ],
])('%s chooses %s by the group variables %s', async (file, pattern, vars, expected) => {
  const playbook = `- ${lineOf(file, pattern)}
  gather_facts: false
  roles: [kube_cluster]
  tasks: [{ debug: { msg: chosen } }]
`
  const { messages, stderr } = await run(playbook, vars)
  expect(stderr).not.toMatch(/error: (?!no host)/)
  expect(messages).toEqual(expected.map((host) => `${host}: chosen`))
})

it('refuses a backup of kubeadm without its keys', async () => {
  const playbook =
    '- hosts: s1\n  gather_facts: false\n  tasks: [{ include_role: { name: kubeadm_backup } }]\n'
  const { stdout, stderr } = await run(playbook, 'distribution: kubeadm, with_tls: false')
  expect(stdout + stderr).toContain('with_tls=false is only for k3s')
})
