import { describe, expect, it, vi } from 'vitest'
import { noteChange } from '../../../../runner/engine/host/revisions.js'
import { confirmReads } from '../../../../runner/engine/variables/comparisons.js'
import { withFacts } from '../../../../runner/expression/jinja/hostvars.js'
import { play } from '../../../support/playbook.js'

const hosts = 20
const joinedFromAllHosts = (name: string) => `groups.web.map(host => hostvars[host].${name} ?? '-').join('')`
const onLastHost = "when: inventory_hostname === 'h20'"

/** Runs a playbook with and without --no-prefetch, checks that the results match, and returns the messages of h9. */
async function messagesOf(playbook: string, files: Record<string, string> = {}): Promise<string[]> {
  const [fast, plain] = [
    await play(playbook, { hosts, files }),
    await play(playbook, { hosts, files, args: ['--no-prefetch'] }),
  ]
  expect(fast.stderr).toBe('')
  expect(fast.messages.toSorted()).toEqual(plain.messages.toSorted())
  expect(fast.stats).toEqual(plain.stats)
  return fast.messages.filter((line) => line.startsWith('h9: ')).map((line) => line.slice(4))
}

describe('a value that reads many hosts', () => {
  const show = '- debug: { msg: <%= shown %> }'
  const playbookWith = (derived: string, ...tasks: string[]) => `- hosts: web
  gather_facts: false
  vars:
    derived: "<%= ${derived} %>"
    shown: "<%= ${joinedFromAllHosts('derived')} %>"
  tasks:
${[show, show, ...tasks, show].map((task) => `    ${task.replaceAll('\n', '\n    ')}`).join('\n')}
`
  const files = {
    'more.yaml': 'size: 1',
    'roles/more/vars/main.yaml': 'size: 1',
    'roles/more/tasks/main.yaml': '[]',
  }

  it.each([
    ['set_fact', 'vars.size ?? 0', `- { set_fact: { size: 1 }, ${onLastHost} }`],
    ['register', 'vars.size?.rc === 0 ? 1 : 0', `- { command: 'true', register: size, ${onLastHost} }`],
    ['include_vars', 'vars.size ?? 0', `- { include_vars: more.yaml, ${onLastHost} }`],
    [
      'including a public role',
      'vars.size ?? 0',
      `- { include_role: { name: more, public: true }, ${onLastHost} }`,
    ],
    [
      'gathering facts',
      "'facts' in hostvars[inventory_hostname] ? 1 : 0",
      `- { setup: { gather_subset: min }, ${onLastHost} }`,
    ],
    ['add_host', 'vars.size ?? 0', '- add_host: { name: h20, size: 1 }'],
    ['group_by', "group_names.includes('big') ? 1 : 0", `- { group_by: { key: big }, ${onLastHost} }`],
    ['a failure', 'ansible_play_hosts.includes(inventory_hostname) ? 0 : 1', `- { fail: {}, ${onLastHost} }`],
    [
      'a rescue',
      'vars.ansible_failed_task ? 1 : 0',
      `- block: [{ fail: {}, ${onLastHost} }]\n  rescue: [meta: noop]`,
    ],
  ])('is recomputed after %s on one host', async (_, derived, task) => {
    const zeros = '0'.repeat(hosts - 1)
    expect(await messagesOf(playbookWith(derived, task), files)).toEqual([
      `${zeros}0`,
      `${zeros}0`,
      `${zeros}1`,
    ])
  })

  it('is recomputed when a file that one host reads changes', async () => {
    const derived = "own === 20 ? readFile(playbook_dir + '/f') : ''"
    const task = `- { copy: { content: new, dest: '<%= playbook_dir %>/f' }, ${onLastHost} }`
    expect(await messagesOf(playbookWith(derived, task), { f: 'old' })).toEqual(['old', 'old', 'new'])
  })

  it('reruns a lookup each time its variable is read through `hostvars`', async () => {
    const playbook = `- hosts: h9
  gather_facts: false
  vars: { shown: "{{ hostvars.h1.next }}" }
  tasks: [debug: { msg: "{{ shown }}" }, debug: { msg: "{{ shown }}" }, debug: { msg: "{{ shown }}" }]
`
    const next = `next: "{{ lookup('pipe', 'echo >>' ~ playbook_dir ~ '/calls; wc -l <' ~ playbook_dir ~ '/calls') }}"`
    expect(await messagesOf(playbook, { 'host_vars/h1.yaml': next })).toEqual(['1', '2', '3'])
  })

  it('sees variables set by earlier batches', async () => {
    const playbook = `- hosts: web
  gather_facts: false
  serial: 4
  vars: { shown: "<%= ${joinedFromAllHosts('done')} %>" }
  tasks:
    - debug: { msg: <%= shown %> }
    - set_fact: { done: x }
    - debug: { msg: <%= shown %> }
`
    expect(await messagesOf(playbook)).toEqual([8, 12].map((count) => 'x'.repeat(count).padEnd(hosts, '-')))
  })

  it('is not prefetched before an earlier task has set its inputs', async () => {
    const playbook = `- hosts: web
  gather_facts: false
  vars: { path: "/<%= groups.web.some(host => hostvars[host].seen) ? '' : 'missing' %>" }
  tasks:
    - debug: { msg: <%= path %> }
    - { stat: { path: / }, register: seen }
    - { stat: { path: <%= path %> }, register: found }
    - debug: { msg: <%= found.stat.exists %> }
`
    expect(await messagesOf(playbook)).toEqual(['/missing', 'true'])
  })

  it('still varies by host, item and destination in tasks and template files', async () => {
    const loop = '{% for host in groups.web %}{{ hostvars[host].own % 2 }}{% endfor %}'
    const playbook = `- hosts: web
  gather_facts: false
  tasks:
    - debug: { msg: "${loop} {{ own }} {{ item }}" }
      loop: [a, b]
    - template: { src: t.j2, dest: "{{ playbook_dir }}/out-{{ own }}" }
      changed_when: false
    - debug: { msg: "{{ lookup('file', playbook_dir ~ '/out-' ~ own) }}" }
`
    const odd = '10'.repeat(hosts / 2)
    const messages = await messagesOf(playbook, { 't.j2': `${loop} {{ template_destpath | basename }}` })
    expect(messages).toEqual([`${odd} 9 a`, `${odd} 9 b`, `${odd} out-9`])
  })

  it('is computed once for all hosts when it is inline in a task', async () => {
    const count = `import { pure } from 'tsplay'
let calls = 0
export const count = pure(() => ++calls)`
    const playbook = `- hosts: web
  gather_facts: false
  tasks:
    - debug: { msg: "<%= count(${joinedFromAllHosts('own')}) %>" }
`
    const { messages } = await play(playbook, {
      hosts,
      files: { 'roles/r/functions/count.ts': count, 'roles/r/tasks/main.yaml': '[]' },
    })
    expect(new Set(messages.map((line) => line.split(': ')[1]))).toEqual(new Set(['1']))
  })

  it('is validated once per batch, and again after one of its inputs is set', () => {
    const reads = Array.from({ length: hosts }, () => ({ host: 'h', name: 'size', recordedValue: 1 }))
    const run = { options: { prefetch: true }, inventory: {}, secretNames: new Set() }
    const hostvarsIn = vi.fn(({ onVariable }) => {
      onVariable('needed')
      return { h: { size: 1 } }
    })
    const batch = { hosts: [] }
    const comparisonsAfter = (name: string) => {
      noteChange(name)
      expect(confirmReads(reads, run as never, batch as never, hostvarsIn)).toBe(true)
      return hostvarsIn.mock.calls.length
    }
    expect(['other', 'other', 'needed', 'other'].map(comparisonsAfter)).toEqual([1, 1, 2, 2])
  })

  it('reads only the requested variable of a host in Jinja', () => {
    const getOwnPropertyDescriptor = vi.fn()
    const view = new Proxy({}, { get: () => 1, getOwnPropertyDescriptor })
    expect((withFacts({ h: view }, true).h as { size: number }).size).toBe(1)
    expect(getOwnPropertyDescriptor).not.toHaveBeenCalled()
  })
})

it('group_by updates the groups before the next task', async () => {
  const playbook = `- hosts: web
  gather_facts: false
  tasks:
    - group_by: { key: "rest_<%= own % 2 %>" }
    - debug: { msg: "<%= groups.rest_0.length %> <%= groups.rest_1.length %> <%= group_names.join() %>" }
`
  expect(await messagesOf(playbook)).toEqual(['10 10 rest_1,web'])
})
