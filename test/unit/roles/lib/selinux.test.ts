import { resolve } from 'node:path'
import { expect, it } from 'vitest'
import { selinuxFolder } from '../../../../roles/lib/k3s/selinux.js'
import { play } from '../../../support/playbook.js'

it.each([
  ['rocky', '8', '', 'centos/8'],
  ['rocky', '9', '', 'centos/9'],
  ['almalinux', '10', '', 'centos/9'],
  ['centos', '7', '', 'centos/7'],
  ['fedora', '41', '', 'centos/8'],
  ['fedora', '41', 'coreos', 'coreos'],
  ['fedora', '41', 'iot', 'coreos'],
  ['amzn', '2', '', 'centos/7'],
  ['amzn', '2023', '', 'centos/8'],
])('%s %s %s finds k3s-selinux in %s', (id, major, variant, folder) => {
  expect(selinuxFolder({ family: 'redhat', id, major, variant })).toBe(folder)
})

it.each([
  ['sle-micro', '', 'slemicro'],
  ['sl-micro', '', 'slemicro'],
  ['sles', '', 'slemicro'],
  ['opensuse-microos', '', 'microos'],
  ['sles', 'sle-micro', 'slemicro'],
])('%s %s finds k3s-selinux in %s', (id, variant, folder) => {
  expect(selinuxFolder({ family: 'suse', id, major: '6', variant })).toBe(folder)
})

it.each([true, false])('unpacks k3s before its service starts unless SELinux is on: %s', async (isOn) => {
  const { events } = await play(
    `- hosts: all
  gather_facts: false
  vars: { k3s_has_selinux: ${isOn}, k3s_data_dir: /data, k3s_release_path: /bin/k3s }
  tasks: [{ import_tasks: ${resolve('roles/k3s_service/tasks/binary/unpack.yaml')} }]
`,
    { hosts: 2 },
  )
  const results = events.flatMap((event) => (event.type === 'host_finished' ? event.result.status : []))
  expect(results.filter((status) => status === 'skipped')).toHaveLength(isOn ? 2 : 0)
})
