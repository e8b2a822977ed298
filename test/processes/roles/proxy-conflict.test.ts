import { writeFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { play, temporaryFolder } from '../../support/playbook.js'

it.each([
  ['v1.34.3', 'table', 2],
  ['v1.34.3', 'missing', 0],
  ['v1.34.7', 'table', 0],
])('the mode nftables of kube-proxy %s, with the file %s, ends with %i', async (version, file, exitCode) => {
  const dir = temporaryFolder({ table: '' })
  writeFileSync(`${dir}/nft`, '#!/bin/sh\necho "nftables v1.1.3 (Name)"\n', { mode: 0o755 })
  const vars = {
    ...{ ansible_connection: 'local', distribution: 'kubeadm', kubeadm_version: version },
    kubeadm_proxy_config: { mode: 'nftables' },
  }
  const inventory = JSON.stringify({ all: { children: { server: { hosts: { s1: {} } } }, vars } })
  const tasks = [{ include_role: { name: 'firewall', tasks_from: 'check-proxy' } }]
  const playbook = [{ hosts: 'all', environment: { PATH: `${dir}:${process.env.PATH}` }, tasks }]
  const args = ['-e', `firewall_table_file=${dir}/${file}`]
  const ran = await play(JSON.stringify(playbook), { args, files: { 'inventory.yaml': inventory } })
  const output = ran.stdout + ran.stderr
  expect([ran.exitCode, output.includes('v1.34.7')], output).toEqual([exitCode, exitCode === 2])
})
