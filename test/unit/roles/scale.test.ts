import { symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { play, temporaryFolder } from '../../support/playbook.js'

const roles = fileURLToPath(new URL('../../../roles', import.meta.url))
const inventory = `k3s_cluster:
  children:
    server:
      hosts: { s1: , s2: { k3s_agentless: true }, s3: { k3s_agentless: true } }
    agent: { hosts: { a1: , a2:  } }
  vars: { ansible_connection: local, api_endpoint: s1 }
`
const clusterNode = (name: string, server: boolean) => ({
  name,
  cordoned: false,
  ready: true,
  voter: false,
  server,
  etcd: false,
  version: 'v1.34.2+k3s1',
  addresses: ['10.0.0.1'],
})
const queryResult = {
  answered: true,
  nodes: [clusterNode('s1', true), clusterNode('a1', false)],
  agentless: [],
}

/** s1 and s2 respond and report two nodes; s3 is down. */
const playbook = `- hosts: k3s_cluster
  gather_facts: false
  vars: { kube_operation: { changes: joins, removes: surplus, addons: false } }
  tasks:
    - set_fact: { kube_cluster_info: ${JSON.stringify(queryResult)} }
      when: "['s1', 's2'].includes(inventory_hostname)"
    - import_role: { name: kube_plan, tasks_from: members }
      vars: { kube_answers: "<%= ['s1', 's2'].map(host => combine(hostvars[host].kube_cluster_info, { host })) %>", k3s_external_database: true }
    - import_role: { name: kube_remove, tasks_from: plan }
      vars: { cluster_remove_names: <%= kube_membership.first %> }
- hosts: <%= groups.kube_leave ?? [] %>
  tasks: [{ fail: { msg: nobody leaves } }]
- hosts: <%= groups.kube_join ?? [] %>
  gather_facts: false
  tasks: [{ debug: { msg: joins } }]
`

it('treats an agentless server as a cluster member if it responds', async () => {
  const dir = temporaryFolder()
  symlinkSync(roles, join(dir, 'roles'))
  const ran = await play(playbook, { dir, files: { 'inventory.yaml': inventory } })
  expect(ran.exitCode, ran.stderr + ran.stdout).toBe(0)
  expect(ran.stdout).toContain('server: 2 of 2 nodes Ready: s1, s2')
  expect(ran.stdout).toContain('to join: s3, a2')
  expect(ran.messages.slice(-2)).toEqual(['s3: joins', 'a2: joins'])
  expect(ran.stdout + ran.stderr).not.toContain('no host matches')
})
