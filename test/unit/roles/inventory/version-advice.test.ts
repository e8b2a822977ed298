import { expect, it } from 'vitest'
import { play } from '../../../support/playbook.js'

it.each([
  ['{ kubeadm_version: v1.34.1 }', ['-e', 'kubeadm_version=v1.34.2'], true],
  ['{}', ['-e', 'kubeadm_version=v1.34.2', '--check'], true],
  ['{ kubeadm_version: "v1.34.{{ 2 }}" }', ['-e', 'kubeadm_version=v1.34.2'], false],
  ['{ kubeadm_version: v1.34.2 }', [], false],
])('with %s and %j, an upgrade names the line to set: %s', async (vars, args, isNamed) => {
  const files = {
    'inventory.yaml': `all: { vars: { ansible_connection: local, kubeadm_version: v1.33.0 }, hosts: { a: ${vars} } }`,
  }
  const playbook =
    '- { hosts: a, gather_facts: false, tasks: [kube_version_advice: { setting: kubeadm_version }] }'
  const { exitCode, stdout } = await play(playbook, { files, args })
  expect([exitCode, stdout.includes('kubeadm_version: v1.34.2')]).toEqual([0, isNamed])
})
