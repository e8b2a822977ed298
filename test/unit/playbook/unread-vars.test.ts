import { execSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { loadPlan } from '../../../runner/playbook/load.js'
import { stackOf } from '../../../runner/vars/stack.js'
import { runInFolder, temporaryFolder } from '../../support/playbook.js'
import { filesOfRun } from '../../support/shipped-files.js'
import { cluster } from '../roles/inventory/findings.js'

const project = (files: Record<string, string>) =>
  temporaryFolder({ 'inventory/hosts.yaml': cluster('api_port: 6443'), ...files })
const load = (cwd: string) =>
  loadPlan({
    cwd,
    inventories: [`${cwd}/inventory/hosts.yaml`],
    playbooks: ['stop.yaml'],
    extraVars: new Map(),
    files: filesOfRun(),
  })

it.each(['group_vars/all.yml', 'host_vars/s1/main.yaml', 'playbooks/group_vars/server'])(
  'warns of a setting in %s, and reads it after the advised command',
  (file) => {
    const cwd = project({ [file]: 'k3s_disable: [traefik]\n' })
    const isSet = ({ plan }: ReturnType<typeof load>) =>
      stackOf(plan.inventory.layersFor('s1')).winnerOf('k3s_disable') !== undefined
    const before = load(cwd)
    expect(before.warnings).toMatchObject([
      { message: expect.stringMatching('_vars is not read .* k3s_disable$') },
    ])
    execSync(before.warnings[0]!.hint!.split('run: ')[1]!, { cwd })
    const after = load(cwd)
    expect([isSet(before), isSet(after), after.warnings]).toEqual([false, true, []])
  },
)

it('is silent about equal values, other groups and unrelated variables', () => {
  const files = {
    'group_vars/all.yml': 'api_port: 6443\nshop_colour: red\n',
    'group_vars/web.yml': 'api_port: 1\n',
  }
  expect(load(project(files)).warnings).toEqual([])
})

it.each(['a: [\n', '$ANSIBLE_VAULT;1.1;AES256\n3132\n'])(
  'only warns of a file that it cannot read: %j',
  (text) => {
    const cwd = project({ 'group_vars/all.yml': text, 'inventory/group_vars/all.yml': '' })
    expect(load(cwd).warnings).toMatchObject([
      { hint: 'to use these variables, move them into inventory/group_vars' },
    ])
  },
)

it('warns that a later playbook lacks the variables next to the first', async () => {
  const playbook = `- { hosts: all, gather_facts: false, tasks: [debug: { msg: "{{ v | default('x') }}" }] }\n`
  const cwd = temporaryFolder({ 'a.yml': playbook, 'sub/b.yml': playbook, 'group_vars/all.yml': 'v: top\n' })
  const run = () => runInFolder(cwd, ['-i', 'h1,', 'a.yml', 'sub/b.yml'], {})
  const { stderr, messages } = await run()
  expect(stderr).toContain('group_vars is not read for sub/b.yml')
  expect(messages).toEqual(['h1: top', 'h1: x'])
  execSync(/ln -s .*/.exec(stderr)![0], { cwd })
  expect(await run()).toMatchObject({ stderr: '', messages: ['h1: top', 'h1: top'] })
})
