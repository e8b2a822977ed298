import { describe, expect, it, vi } from 'vitest'
import { readsAreCurrent } from '../../../../runner/expression/variable-cache.js'
import { play } from '../../../support/playbook.js'

vi.mock('../../../../runner/expression/variable-cache.js', { spy: true })

const hosts = 20
const all = (name: string) => `groups.web.map(host => hostvars[host].${name} ?? '-').join('')`
const last = "when: inventory_hostname === 'h20'"

/** The messages of a playbook, which must be the same without shortcuts. */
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
  const around = (derived: string, ...tasks: string[]) => `- hosts: web
  gather_facts: false
  vars:
    derived: "<%= ${derived} %>"
    shown: "<%= ${all('derived')} %>"
  tasks:
${[show, show, ...tasks, show].map((task) => `    ${task.replaceAll('\n', '\n    ')}`).join('\n')}
`
  const files = {
    'more.yaml': 'size: 1',
    'roles/more/vars/main.yaml': 'size: 1',
    'roles/more/tasks/main.yaml': '[]',
  }

  it.each([
    ['set_fact', 'vars.size ?? 0', `- { set_fact: { size: 1 }, ${last} }`],
    ['register', 'vars.size?.rc === 0 ? 1 : 0', `- { command: 'true', register: size, ${last} }`],
    ['include_vars', 'vars.size ?? 0', `- { include_vars: more.yaml, ${last} }`],
    ['a public role', 'vars.size ?? 0', `- { include_role: { name: more, public: true }, ${last} }`],
    [
      'facts',
      "'facts' in hostvars[inventory_hostname] ? 1 : 0",
      `- { setup: { gather_subset: min }, ${last} }`,
    ],
    ['add_host', 'vars.size ?? 0', '- add_host: { name: h20, size: 1 }'],
    ['group_by', "group_names.includes('big') ? 1 : 0", `- { group_by: { key: big }, ${last} }`],
    ['a failure', 'ansible_play_hosts.includes(inventory_hostname) ? 0 : 1', `- { fail: {}, ${last} }`],
    [
      'a rescue',
      'vars.ansible_failed_task ? 1 : 0',
      `- block: [{ fail: {}, ${last} }]\n  rescue: [meta: noop]`,
    ],
  ])('follows %s on one of them', async (_, derived, task) => {
    const zeros = '0'.repeat(hosts - 1)
    expect(await messagesOf(around(derived, task), files)).toEqual([`${zeros}0`, `${zeros}0`, `${zeros}1`])
  })

  it('follows a file that one of them reads', async () => {
    const derived = "own === 20 ? readFile(playbook_dir + '/f') : ''"
    const task = `- { copy: { content: new, dest: '<%= playbook_dir %>/f' }, ${last} }`
    expect(await messagesOf(around(derived, task), { f: 'old' })).toEqual(['old', 'old', 'new'])
  })

  it('sees what earlier batches have set', async () => {
    const playbook = `- hosts: web
  gather_facts: false
  serial: 4
  vars: { shown: "<%= ${all('done')} %>" }
  tasks:
    - debug: { msg: <%= shown %> }
    - set_fact: { done: x }
    - debug: { msg: <%= shown %> }
`
    expect(await messagesOf(playbook)).toEqual([8, 12].map((count) => 'x'.repeat(count).padEnd(hosts, '-')))
  })

  it('is not prefetched before an earlier task has set what it needs', async () => {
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

  it('differs by host, item and destination in tasks and template files', async () => {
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

  it.each([
    ['a variable', `vars: { v: "<%= ${all('own')} %>" }`, '<%= v %>'],
    ['the text of a task', '', "{{ groups.web | map('extract', hostvars, 'own') | list }}"],
  ])('is compared once for all hosts, as %s', async (_, vars, text) => {
    vi.mocked(readsAreCurrent).mockClear()
    await play(
      `- hosts: web\n  gather_facts: false\n  ${vars}\n  tasks:\n    - set_fact: { t: "${text}" }\n`,
      { hosts },
    )
    expect(readsAreCurrent).toHaveBeenCalledOnce()
  })
})

it('group_by has filled its groups for the next task', async () => {
  const playbook = `- hosts: web
  gather_facts: false
  tasks:
    - group_by: { key: "rest_<%= own % 2 %>" }
    - debug: { msg: "<%= groups.rest_0.length %> <%= groups.rest_1.length %> <%= group_names.join() %>" }
`
  expect(await messagesOf(playbook)).toEqual(['10 10 rest_1,web'])
})
