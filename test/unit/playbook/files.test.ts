import { describe, expect, it } from 'vitest'
import { play } from '../../support/playbook.js'

const web = '- hosts: web\n  gather_facts: false\n'
const show = (expression: string) => `    - debug: { msg: "<%= ${expression} %>" }\n`

async function debugMessages(
  playbook: string,
  files: Readonly<Record<string, string>>,
  args: readonly string[] = [],
) {
  const ran = await play(web + playbook, { files, args })
  expect(ran.stderr).toBe('')
  return ran.messages.map((message) => message.slice('h1: '.length))
}

describe('variable files', () => {
  it('a main/ directory in a role takes precedence over main.yml', async () => {
    const files = {
      'roles/r/defaults/main.yml': 'a: file\n',
      'roles/r/defaults/main/1.yaml': 'a: one\nb: one\n',
      'roles/r/defaults/main/deep/2.json': '{"b": "two"}',
      'roles/r/defaults/main/.hidden.yaml': 'b: hidden\n',
      'roles/r/vars/main.json': '{"c": "json"}',
      'roles/r/tasks/main.yml': `- debug: { msg: "<%= a + b + c %>" }\n`,
    }
    expect(await debugMessages('  roles: [r]\n', files)).toEqual(['onetwojson'])
  })

  it('vars_files may contain Jinja, and a nested list selects the first existing file', async () => {
    const files = {
      'b.yaml': 'x: "{{ own + 1 }}"\n',
      'c.yaml': 'x: never\n',
      'd.yaml': 'y: <%= own + 2 %>\n',
    }
    const playbook = `  vars_files: [[a.yaml, b.yaml, c.yaml], d.yaml]\n  tasks:\n${show('x + y')}`
    expect(await debugMessages(playbook, files)).toEqual(['5'])
  })

  it('vars_files fails if no file of a nested list exists', async () => {
    const ran = await play(`${web}  vars_files: [[a.yaml, b.yaml]]\n  tasks: []\n`)
    expect(ran.stderr).toMatch(
      /play\.yaml:3:16: error: the file of variables does not exist: a\.yaml, b\.yaml/,
    )
  })

  it('group_vars and host_vars next to the playbook may contain Jinja', async () => {
    const files = {
      'group_vars/web.yaml': 'x: "{{ own }}"\n',
      'host_vars/h1/a.yaml': 'y: "{{ x }}-{{ own }}"\n',
    }
    expect(await debugMessages(`  tasks:\n${show('y')}`, files)).toEqual(['1-1'])
  })

  it('group_vars next to an imported playbook apply to its plays, over those of the first playbook', async () => {
    const files = {
      'web/play.yaml': `${web}  tasks:\n${show('[x, y, z].join()')}`,
      'group_vars/web.yaml': 'x: 1\ny: 1\n',
      'web/group_vars/web.yaml': 'x: 2\nz: 2\n',
    }
    const ran = await play(`- import_playbook: web/play.yaml\n${web}  tasks:\n${show('x')}`, { files })
    expect(ran.messages, ran.stderr).toEqual(['h1: 2,1,2', 'h1: 1'])
  })
})

describe('variables whose names are reserved or invalid in JavaScript', () => {
  const names = { class: 1, package: 2, env: 3, default: 4, 'a-b': 5, JSON: 6, include: 7, locals: 8 }
  const yaml = Object.entries(names).map(([name, value]) => `${name}: ${value}\n`)
  const sum = Object.keys(names)
    .map((name) => `vars['${name}']`)
    .join(' + ')

  it('are accessible through vars, and by name in Jinja', async () => {
    const files = { 'group_vars/all.yaml': `${yaml.join('')}j: "{{ class + package + default + env }}"\n` }
    expect(await debugMessages(`  tasks:\n${show(`[${sum}, vars.class, j].join(' ')`)}`, files)).toEqual([
      '36 1 10',
    ])
  })

  it('may come from -e', async () => {
    expect(await debugMessages(`  tasks:\n${show('vars.class')}`, {}, ['-e', 'class=x'])).toEqual(['x'])
  })

  it('produce a hint to use vars if the name is a JavaScript keyword', async () => {
    const ran = await play(`${web}  tasks: [{ debug: { msg: a }, when: class === 1 }]\n`)
    expect(ran.stderr).toMatch(/play\.yaml:3:44[\s\S]*vars\.class/)
  })

  it('produce a warning if tsplay sets the same variable', async () => {
    const ran = await play(`${web}  tasks:\n${show('inventory_hostname')}`, {
      files: { 'group_vars/all.yaml': 'inventory_hostname: x\n' },
    })
    expect(ran.stderr).toMatch(/all\.yaml:1:1: warning: the variable inventory_hostname has no effect/)
    expect(ran.messages).toEqual(['h1: h1'])
  })
})

describe('short forms of arguments', () => {
  it('command, shell and script accept key=value options in the command line', async () => {
    const files = { 'files/s.sh': '#!/bin/sh\necho "$@"\n', there: '' }
    const tasks = [
      `command: echo a 'b c' creates=<%= playbook_dir %>/none chdir=/`,
      'shell: \'pwd; echo "a removes=b" removes=none\'',
      'script: s.sh one "two three" creates=<%= playbook_dir %>/there',
    ]
    const playbook = `  tasks:\n${tasks.map((task) => `    - ${task}\n`).join('')}`
    const ran = await play(web + playbook, { files })
    expect(ran.stderr).toBe('')
    expect(ran.trace).toEqual(['command h1: changed', 'shell h1: ok', 'script h1: skipped'])
  })

  it('includes accept key=value arguments', async () => {
    const files = {
      'a.yaml': '- debug: { msg: file }\n',
      'roles/r/tasks/other.yaml': '- debug: { msg: role }\n',
    }
    const playbook =
      '  tasks:\n    - include_tasks: file=a.yaml\n    - include_role: name=r tasks_from=other\n'
    expect(await debugMessages(playbook, files)).toEqual(['file', 'role'])
  })
})
