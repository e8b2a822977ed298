import { readdirSync } from 'node:fs'
import { resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import { play } from '../../support/playbook.js'

const folder = resolve(import.meta.dirname, '../../../playbooks')
const playbooks = readdirSync(folder).filter((name) => name.endsWith('.yaml'))

/** These playbooks change each host independently, or none. */
const allowed = ['backups.yaml', 'conformance.yaml', 'prepare.yaml', 'unlock.yaml']

describe.each([
  { distribution: 'k3s', k3s_version: 'v1.34.2+k3s1' },
  { distribution: 'kubeadm', kubeadm_version: 'v1.34.3' },
])('with $distribution', (vars) => {
  const groups = { server: { hosts: { 's[1:3]': null } }, agent: { hosts: { a1: null } } }
  const files = {
    'inventory.yaml': JSON.stringify({ all: { vars: { ...vars, api_vip: '192.0.2.1' }, children: groups } }),
  }

  it.each(playbooks)('%s runs in shards only if it needs no quorum', async (name) => {
    const args = ['--syntax-check', '--shard', '1/2']
    const { stderr } = await play(`- import_playbook: ${folder}/${name}\n`, { files, args })
    if (allowed.includes(name)) expect(stderr).toBe('')
    else expect(stderr).toMatch(/error: .* cannot run in shards/)
  })
})
