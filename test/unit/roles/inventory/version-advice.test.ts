import { join } from 'node:path'
import { expect, it } from 'vitest'
import { play, temporaryFolder } from '../../../support/playbook.js'

const playbook =
  '- { hosts: a, gather_facts: false, tasks: [kube_version_advice: { setting: kubeadm_version }] }'

it.each([
  ['{ kubeadm_version: v1.34.1 }', ['-e', 'kubeadm_version=v1.34.2'], true],
  ['{}', ['-e', 'kubeadm_version=v1.34.2', '--check'], true],
  ['{ kubeadm_version: "v1.34.{{ 2 }}" }', ['-e', 'kubeadm_version=v1.34.2'], false],
  ['{ kubeadm_version: v1.34.2 }', [], false],
])('with %s and %j, an upgrade names the line to set: %s', async (vars, args, isNamed) => {
  const files = {
    'inventory.yaml': `all: { vars: { ansible_connection: local, kubeadm_version: v1.33.0 }, hosts: { a: ${vars} } }`,
  }
  const { exitCode, stdout } = await play(playbook, { files, args })
  expect([exitCode, stdout.includes('kubeadm_version: v1.34.2')]).toEqual([0, isNamed])
})

it.each([
  ['group_vars/all.yaml', '# old\nkubeadm_version: v1.33.0', 'group_vars/all.yaml:2:', ': '],
  ['more.ini', '[all:vars]\n\nkubeadm_version=v1.33.0', 'more.ini:3:', '='],
  ['group_vars/all.yaml', 'other: 1', 'the inventory:', ': '],
])('names the place in %s with %j', async (name, text, place, separator) => {
  const files = {
    'inventory.yaml': 'all: { hosts: { a: { ansible_connection: local } } }',
    'more.ini': 'b',
    [name]: text,
  }
  const dir = temporaryFolder()
  const args = ['-i', join(dir, 'more.ini'), '-e', 'kubeadm_version=v1.34.2']
  const { stdout, stderr } = await play(playbook, { dir, files, args })
  expect(stdout, stderr).toContain(`${place}","  kubeadm_version${separator}v1.34.2"`)
})
