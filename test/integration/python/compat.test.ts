import { expect, it } from 'vitest'
import { temporaryFolder } from '../../support/playbook.js'
import { startProgram } from '../../support/program.js'
import { hasAnsible, pythonProject, useAnsible } from '../../support/python.js'

async function compat(cwd: string, ...args: string[]): Promise<{ code: number | null; text: string }> {
  const run = await startProgram(['compat', ...args], { cwd })
  return { code: await run.closed, text: run.text() }
}

it('lists all blockers, including those after a missing role, and exits with 1', async () => {
  const dir = temporaryFolder({
    'ansible.cfg': '[defaults]\nerror_on_missing_handler = false\nlibrary = modules\n',
    'requirements.yml': `roles: [acme.web, { src: "https://example.org/present.git" }]\ncollections: [{ name: acme.cloud }, acme.here]\n`,
    'collections/ansible_collections/acme/here/README': '',
    'roles/present/tasks/main.yml': '- include_tasks: "{{ os }}.yml"\n- include_role: { name: "{{ os }}" }\n',
    'roles/present/tasks/bsd.yml': '- acme.cloud.jail: { name: a }\n',
    'site.yml': `- hosts: all
  roles: [acme.web, present]
  tasks:
    - acme.cloud.server: { name: a }
    - ping:
      debugger: always
    - acme.cloud.disk:
      when: names | select('acme.cloud.large')
`,
  })
  const { code, text } = await compat(dir, 'site.yml')
  expect(code).toBe(1)
  const section = (title: string) => text.split('\n\n').find((part) => part.startsWith(title))
  const places = (title: string) =>
    section(title)
      ?.match(/^ {2}[^\s:]+:\d+/gm)
      ?.map((location) => location.trim())
  expect(places('Blockers')).toEqual(['site.yml:2', 'site.yml:4', 'site.yml:6'])
  expect(places('Unsupported')).toEqual(['site.yml:7', 'roles/present/tasks/bsd.yml:1', 'site.yml:8'])
  expect(places('Not examined')).toEqual(['roles/present/tasks/main.yml:2'])
  expect(section('Native')).toBe('Native (3 tasks):\n  include_role 1, include_tasks 1, ping 1')
  expect(section('Ignored settings')).toMatch(/ansible.cfg: error_on_missing_handler$/)
  expect(section('Requirements')).toBe(`Requirements that are not installed:
  acme.web
    ansible-galaxy role install -r requirements.yml
  acme.cloud
    ansible-galaxy collection install -r requirements.yml`)
  expect(text).toContain('It will not run: 3 blockers.')
})

it.skipIf(!hasAnsible)(
  'lists the modules and plugins that need Python, connects to no host, and exits with 0',
  async () => {
    useAnsible()
    const dir = pythonProject(['filter_plugins'], {
      'ansible.cfg': '[defaults]\nlibrary = modules\n',
      'modules/own.py': 'from ansible.module_utils.basic import AnsibleModule\n',
      'requirements.yml': 'collections: [community.general]\n',
      'hosts.yml': `all: { hosts: { nowhere.invalid: { word: "{{ 1 | surround('<') }}", ansible_user: "{{ word }}" } } }\n`,
      'templates/a.j2': "{% if false %}{{ lookup('community.general.random_pet') }}{% endif %}\n",
      'site.yml': `- hosts: all
  tasks:
    - own:
    - kubernetes.core.k8s_exec: { pod: a, command: b }
    - template: { src: a.j2, dest: "/{{ word }}" }
`,
    })
    expect(await compat(dir, '-i', 'hosts.yml', 'site.yml')).toEqual({
      code: 0,
      text: `Native (1 task):
  template 1

Through Python (ansible-core 2.22.1; modules need Python on their hosts):
  module own (site.yml:3:7)
  module kubernetes.core.k8s_exec (site.yml:4:7)
  filter surround (hosts.yml:1:50)
  lookup community.general.random_pet (templates/a.j2:1:25)

No blocker.
`,
    })
  },
)

it('adds a caveat to "No blocker" if a conditional task would fail', async () => {
  const dir = temporaryFolder({
    't.j2': '{% if %}',
    'site.yml': `- hosts: all
  tasks:
    - { synchronize: { src: /a, dest: /b, rsync_opts: [--ignore-existing] }, when: x is defined }
    - { template: { src: t.j2, dest: /c }, when: x is defined }
`,
  })
  const { code, text } = await compat(dir, 'site.yml')
  expect(code).toBe(0)
  expect(text).toMatch(/Unsupported.*\n {2}site.yml:3[\s\S]*\n {2}t.j2:1[\s\S]*It fails if a host reaches/)
})
