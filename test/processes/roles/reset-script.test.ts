import { cpSync, readFileSync, statSync } from 'node:fs'
import { expect, it } from 'vitest'
import { joinedScript } from '../../../roles/lib/k3s/reset-script.js'
import { root } from '../../../scripts/roles/sources.js'
import { play, temporaryFolder } from '../../support/playbook.js'

const parts = `${root}/roles/k3s_reset/files/reset`

it('k3s_reset_script gives the script its inputs by name', async () => {
  const [dir, host] = [temporaryFolder(), temporaryFolder({ 'my data/server/token': '' })]
  cpSync(parts, `${dir}/files/reset`, { recursive: true })
  const data = `${host}/my data`
  const inputs = {
    data_dir: data,
    server_location: data,
    systemd_dir: host,
    bin_dir: host,
    umount_timeout: 5,
    root: host,
  }
  const { messages, stderr } = await play(
    `- hosts: h1
  gather_facts: false
  tasks:
    - { k3s_reset_script: { action: look, inputs: ${JSON.stringify({ ...inputs, keep: '' })} }, register: found }
    - debug: { msg: "<%= found.stdout_lines.filter(line => line.startsWith('files ')).join() %>" }
`,
    { dir },
  )
  expect(messages, stderr).toEqual([`h1: files ${data}/server`])
})

// The role gives its files to root.
it.runIf(process.getuid?.() === 0)('a host gets the same script for its uninstall script', async () => {
  const host = temporaryFolder({ 'k3s-killall.sh': 'mine' })
  const vars = {
    k3s_config_dir: host,
    k3s_bin_dir: host,
    k3s_data_dir: '/d',
    k3s_server_location: '/l',
    systemd_dir: '/u',
    kube_is_server: true,
  }
  const { exitCode, stderr } = await play(
    `- { hosts: h1, gather_facts: false, tasks: [{ import_role: { name: k3s_service, tasks_from: scripts }, vars: ${JSON.stringify(vars)} }] }\n`,
  )
  expect(exitCode, stderr).toBe(0)
  const read = (name: string) => readFileSync(`${host}/${name}`, 'utf8')
  expect(read('.tsplay-scripts/reset.sh')).toBe(joinedScript(parts))
  expect(read('.tsplay-scripts/paths')).toBe(`/d\n/l\n/u\n${host}\n`)
  expect(read('k3s-uninstall.sh')).toBe(
    `#!/bin/sh\n# Written by tsplay.\nexec sh ${host}/.tsplay-scripts/node.sh uninstall "$@"\n`,
  )
  expect([read('k3s-killall.sh'), statSync(`${host}/k3s-uninstall.sh`).mode & 0o777]).toEqual(['mine', 0o755])
})
