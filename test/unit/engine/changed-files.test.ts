import { expect, it } from 'vitest'
import { play, temporaryFolder } from '../../support/playbook.js'

const show = (what: string) => `    - debug: { msg: "<%= ${what} %>" }\n`

/** Runs a task that reads controller files, modifies the files, then runs the task again. */
async function runAroundEdit(
  task: string,
  resultExpression: string,
  files: Readonly<Record<string, string>>,
): Promise<string> {
  const dir = temporaryFolder({ ...files, out: '' })
  const names = Object.keys(files).join(' ')
  const change = `    - shell: sed -i s/one/two/ ${names}\n      args: { chdir: "${dir}" }\n`
  const tasks = task + show(resultExpression)
  const ran = await play(`- hosts: web\n  gather_facts: false\n  tasks:\n${tasks}${change}${tasks}`, { dir })
  expect(ran.stderr).toBe('')
  return ran.messages.map((line) => line.replace('h1: ', '')).join(' ')
}

const readOutputFile = "readFile(playbook_dir + '/out').trim()"

it.each([
  ['copy', 'copy: { src: own, dest: "<%= playbook_dir %>/out" }', readOutputFile, { own: 'one' }],
  [
    'template',
    'template: { src: own.ejs, dest: "<%= playbook_dir %>/out" }',
    readOutputFile,
    { 'own.ejs': 'one <%= 1 %>' },
  ],
  [
    'template with an include',
    'template: { src: own.ejs, dest: "<%= playbook_dir %>/out" }',
    readOutputFile,
    { 'own.ejs': "<%= include('inner') %>", 'inner.ejs': 'one' },
  ],
  ['include_vars', 'include_vars: own.yaml', 'value', { 'own.yaml': 'value: one\n' }],
])(
  '%s reads the current content of a file that changed during the run',
  async (_what, use, result, files) => {
    expect(await runAroundEdit(`    - ${use}\n`, result, files)).toMatch(/^one.* two/)
  },
)

it('still renders a template of a Jinja role as Jinja after the file changes', async () => {
  const dir = temporaryFolder({
    out: '',
    'roles/r/templates/own.conf': 'one {{ 1 + 1 }}',
    'roles/r/tasks/main.yaml': [
      '- template: { src: own.conf, dest: "{{ playbook_dir }}/out" }',
      '- shell: sed -i s/one/two/ roles/r/templates/own.conf',
      '  args: { chdir: "{{ playbook_dir }}" }',
      '- template: { src: own.conf, dest: "{{ playbook_dir }}/out" }',
      `- debug: { msg: "{{ lookup('file', playbook_dir + '/out') }}" }`,
      '',
    ].join('\n'),
  })
  const ran = await play('- hosts: web\n  gather_facts: false\n  roles: [r]\n', { dir })
  expect(ran.messages).toEqual(['h1: two 2'])
})

/** Runs two plays with the same `vars_files`. The first play runs a command on that file. */
function playsWith(name: string, command: string) {
  const dir = temporaryFolder({ 'own-h1.yaml': 'value: one\n' })
  const playText = `- hosts: web\n  gather_facts: false\n  vars_files: ["${name}"]\n  tasks:\n${show('value')}`
  const change = `    - shell: ${command} own-h1.yaml\n      args: { chdir: "${dir}" }\n`
  return play(`${playText}${change}${playText}`, { dir })
}

it('keeps the variables of a vars_files entry after the file is deleted', async () => {
  expect((await playsWith('own-h1.yaml', 'rm')).messages).toEqual(['h1: one', 'h1: one'])
})

const varsFiles = ['own-h1.yaml', 'own-<%= inventory_hostname %>.yaml']

it.each(varsFiles)('reloads vars_files at the start of each play: %s', async (name) => {
  expect((await playsWith(name, 'sed -i s/one/two/')).messages).toEqual(['h1: one', 'h1: two'])
})

it.each(varsFiles)('fails the hosts if an earlier play makes a vars file invalid: %s', async (name) => {
  const ran = await playsWith(name, "sed -i 's/one/[two/'")
  expect(ran.exitCode).toBe(2)
  expect(JSON.stringify(ran.events)).toMatch(/own-h1\.yaml:\d+:\d+: /)
  expect(ran.events.at(-1)).toMatchObject({ type: 'run_finished', stats: { h1: { changed: 1, failed: 1 } } })
})
