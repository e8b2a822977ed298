import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import * as current from '../../../runner/index.js'
import { observe, verdictOf } from '../../differential/releases/compare.js'
import { generateOwn, withMarkers } from '../../differential/releases/generate.js'
import { play, temporaryFolder } from '../../support/playbook.js'

const playbook = (...tasks: readonly string[]) => `- hosts: web
  gather_facts: false
  vars: { ports: [80, 443], greeting: hello, state: link is up }
  tasks:
    - { command: echo 3, register: count }
${tasks.map((task) => `    - ${task}\n`).join('')}`

const warningsOf = ({ stdout, stderr }: { stdout: string; stderr: string }): number =>
  `${stdout}${stderr}`.match(/warning: |"level":"warning"/g)?.length ?? 0

describe('a playbook whose only signs are in its templates', () => {
  async function render(src: string, content: string, more: readonly string[] = []) {
    const dir = temporaryFolder({ [src]: content })
    const ran = await play(playbook(`template: { src: ${src}, dest: ${dir}/out }`, ...more), { dir })
    expect(ran.exitCode, ran.stderr).toBe(0)
    return { ...ran, written: readFileSync(join(dir, 'out'), 'utf8') }
  }

  it.each([
    ['app.conf', 'ports=<%= ports.length %> legend={{ instance }}', 'ports=2 legend={{ instance }}', true],
    [
      'names.sh',
      "docker ps -f <%= greeting %> --format '{{.Names}}'",
      "docker ps -f hello --format '{{.Names}}'",
      false,
    ],
    ['names.sh', "docker ps --format '{{ .Names }}'", "docker ps --format '{{ .Names }}'", false],
    ['app.conf', '<%= 6 * 7 %>', '42', false],
    ['app.j2', '<%= greeting %>', 'hello', false],
    ['app.j2', '<%= greeting %> {{.Names}}', 'hello {{.Names}}', false],
    // The rest keep the meaning that they have in Ansible.
    ['app.j2', '<%= greeting %> {{ greeting }}', '<%= greeting %> hello', true],
    ['app.conf', '<%= ports %> {{ greeting }}', '<%= ports %> hello', true],
    ['app.conf', '<%= ports %> {{ own }}', '<%= ports %> 1', true],
    ['page.html', '<%= title %> {{ greeting }}', '<%= title %> hello', true],
    ['app.conf', '{{ greeting }}', 'hello', false],
    ['database.yml', "<%= ENV['DB'] %>", "<%= ENV['DB'] %>", false],
    ['site.erb', '<% if @on then %>{{ greeting }}<% end %>', '<% if @on then %>hello<% end %>', false],
  ])('renders %s with %s', async (src, content, written, warns) => {
    const ran = await render(src, content)
    expect(ran.written).toBe(written)
    expect(warningsOf(ran) > 0).toBe(warns)
    if (warns) expect(ran.stdout + ran.stderr).toContain('# tsplay: javascript')
  })

  const skipped = ['{ command: id, when: false, register: r }', '{ debug: {}, when: r.skipped }']

  it.each([
    'template: src=app.conf dest=OUT',
    'local_action: template src=app.conf dest=OUT',
    '{ template: dest=OUT, args: { src: app.conf } }',
    'action: { module: template, src: app.conf, dest: OUT }',
    'include_tasks: roles/r/tasks/main.yml',
    'import_role: { name: r }',
  ])('renders Jinja with %s, although a condition looks like JavaScript', async (task) => {
    const dir = temporaryFolder({ 'app.conf': '{{ greeting }}' })
    const files = { 'roles/r/tasks/main.yml': `- template: src=app.conf dest=${dir}/out\n` }
    const ran = await play(playbook(...skipped, task.replace('OUT', `${dir}/out`)), { dir, files })
    expect(readFileSync(join(dir, 'out'), 'utf8')).toBe('hello')
    expect(ran.stderr).toContain('read as Jinja because of its template')
  })

  it.each(['count.rc === 0', "toBool('yes')"])(
    'keeps {{ }} beside the condition %s, and warns',
    async (when) => {
      const ran = await render('app.conf', '{{ greeting }}', [`{ debug: {}, when: "${when}" }`])
      expect(ran.written).toBe('{{ greeting }}')
      expect(ran.stderr).toContain('the tags of Jinja in app.conf are kept as text')
    },
  )

  it('stays Jinja, without a warning, if it is certainly for Ansible', async () => {
    const ran = await render('app.j2', '<%= greeting %>', ['debug: { msg: "{{ 1 }}" }'])
    expect([ran.written, warningsOf(ran)]).toEqual(['<%= greeting %>', 0])
  })

  it('renders the templates of a role', async () => {
    const dir = temporaryFolder()
    const files = {
      'roles/r/tasks/main.yml': `- template: src=app.conf dest=${dir}/out\n`,
      'roles/r/templates/app.conf': '<%= inventory_hostname %>',
    }
    await play('- { hosts: web, gather_facts: false, roles: [r] }\n', { dir, files })
    expect(readFileSync(join(dir, 'out'), 'utf8')).toBe('h1')
  })
})

describe('a playbook whose only signs are in its conditions', () => {
  const run = (...conditions: readonly string[]) =>
    play(playbook(...conditions.map((when) => `{ debug: { msg: ran }, when: ${JSON.stringify(when)} }`)), {
      hosts: 2,
    })

  it.each([
    [['count.stdout == 3', 'count.stdout > 2']],
    [['/is up/.test(state)']],
    [["vars.missing != 'a'"]],
    [["state.startsWith('link')", 'ansible_check_mode == false']],
  ])('is JavaScript if only that can run %j', async (conditions) => {
    const ran = await run(...conditions)
    expect([ran.messages.length, warningsOf(ran)]).toEqual([2 * conditions.length, 0])
  })

  it('keeps the result of Ansible, and warns once if JavaScript has another', async () => {
    const ran = await run('count.stdout == 3')
    expect([ran.messages, warningsOf(ran)]).toEqual([[], 1])
    expect(ran.stdout).toMatch(/play\.yaml:6:\d+: .*# tsplay: javascript/)
  })

  it.each([
    [["count.stdout == '3'", 'count.rc == 0', "'web' in group_names", 'greeting']],
    [['count.stdout != 3', 'greeting is defined']],
  ])('does not warn about %j', async (conditions) => {
    const ran = await run(...conditions)
    expect([ran.messages.length, warningsOf(ran)]).toEqual([2 * conditions.length, 0])
  })
})

// `npm run test:compare -- releases` compares many more with the builds of earlier releases.
it.each(Array.from({ length: 15 }, (_, at) => at + 1))(
  'gives generated playbook %i the meaning that it has as JavaScript, or warns',
  async (seed) => {
    const project = generateOwn(seed)
    const [marked, unmarked] = [await observe(withMarkers(project), current), await observe(project, current)]
    expect(verdictOf(marked, unmarked)).not.toBe('SILENTLY DIFFERENT')
  },
)
