import { expect, it } from 'vitest'
import { play } from '../../support/playbook.js'

const inventory = `server: { hosts: { s1: { ansible_host: 192.0.2.1 } } }
agent: { hosts: { a1: { ansible_host: 192.0.2.2 } } }
all: { vars: { ansible_connection: local } }
`

async function messages(tasks: string): Promise<readonly string[]> {
  const playbook = `- hosts: s1\n  gather_facts: false\n  roles: [k3s_cluster]\n  tasks:\n${tasks}`
  const ran = await play(playbook, { files: { 'inventory.yaml': inventory } })
  expect(ran.exitCode, ran.stderr + ran.stdout).toBe(0)
  return ran.messages
}

it('reads variables by their former names', async () => {
  expect(await messages('    - debug: { msg: "<%= [k3s_is_server, k3s_addresses.a1].join() %>" }')).toEqual([
    's1: true,192.0.2.2',
  ])
})

it('calls a renamed function with the former names of its inputs', async () => {
  const tasks = `    - set_fact: { k3s_cluster_info: { error: refused } }
    - debug: { msg: "<%= k3sAnswerErrors(vars).s1 %>" }`
  expect(await messages(tasks)).toEqual(['s1: refused'])
})

it('runs a renamed module with its former arguments', async () => {
  const tasks = `    - k3s_preflight_targets:
        network: { api_server: false, etcd: false, agent: true }
        peers: [{ address: 192.0.2.1, network: { api_server: true, etcd: true, agent: true } }]
      register: targets
    - debug: { msg: "<%= [targets.kernel_module, ...targets.peers].join() %>" }`
  expect(await messages(tasks)).toEqual(['s1: vxlan,192.0.2.1/6443'])
})

it('resolves the old names of a role and of its task files', async () => {
  const ran = await play(
    '- hosts: s1\n  gather_facts: false\n  tasks:\n    - import_role: { name: k3s_scale, tasks_from: refuse }\n    - import_role: { name: k3s_remove, tasks_from: know }',
    { files: { 'inventory.yaml': inventory }, args: ['-e', 'cluster_scale_pool=nowhere'] },
  )
  expect([ran.exitCode, ran.stdout]).toEqual([2, expect.stringContaining('nowhere')])
})
