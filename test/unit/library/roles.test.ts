import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { expect, it } from 'vitest'
import { run } from '../../../runner/index.js'
import { play, temporaryFolder } from '../../support/playbook.js'

const root = resolve(import.meta.dirname, '../../..')
const debugPlaybook = (expression: string) =>
  `- hosts: h1\n  gather_facts: false\n  tasks:\n    - debug: { msg: "<%= ${expression} %>" }\n`
const twice = "import { pure } from 'tsplay'\nexport const twice = pure((n: number) => 2 * n)\n"

it('makes a role function available in tasks, variables, templates and host patterns', async () => {
  const dir = temporaryFolder({ 'roles/r/functions/numbers.ts': twice, 'out.ejs': '<%= twice(3) %>' })
  const ran = await play(
    `- hosts: h<%= twice(0.5) %>
  gather_facts: false
  vars: { four: <%= twice(2) %> }
  tasks:
    - debug: { msg: "<%= twice(four) %>" }
    - template: { src: out.ejs, dest: ${dir}/out }`,
    { dir },
  )
  expect([ran.messages, readFileSync(join(dir, 'out'), 'utf8')]).toEqual([['h1: 8'], '6'])
})

it('reports a misspelt function before the run', async () => {
  const ran = await play(debugPlaybook('twise(1)'), { files: { 'roles/r/functions/numbers.ts': twice } })
  expect([ran.exitCode, ran.stderr]).toEqual([1, expect.stringContaining("did you mean 'twice'?")])
})

it('prefers a variable to a function of the same name', async () => {
  const files = { 'roles/r/functions/numbers.ts': twice }
  expect((await play(debugPlaybook('twice'), { files, args: ['-e', 'twice=yes'] })).messages).toEqual([
    'h1: yes',
  ])
})

it('calls an impure function exactly once, when its task runs', async () => {
  const dir = temporaryFolder({ 'roles/r/functions/count.ts': 'let n = 0\nexport const next = () => ++n\n' })
  await play(
    `- hosts: h1
  gather_facts: false
  tasks:
    - file: { path: ${dir}/new, state: directory }
    - copy: { content: "<%= String(next()) %>", dest: ${dir}/out }`,
    { dir },
  )
  expect(readFileSync(join(dir, 'out'), 'utf8')).toBe('1')
})

it('keeps the functions of concurrent runs separate', async () => {
  const results = await Promise.all(
    ['one', 'two'].map((name) =>
      run({
        cwd: temporaryFolder({ 'roles/r/functions/name.ts': `export const who = () => '${name}'` }),
        inventory: 'h,',
        playbook: [{ hosts: 'h', gather_facts: false, tasks: [{ assert: { that: `who() === '${name}'` } }] }],
      }),
    ),
  )
  expect(results.map(({ exitCode }) => exitCode)).toEqual([0, 0])
})

it('rejects duplicate function and fact group names', async () => {
  const ran = await play(debugPlaybook('1'), {
    files: {
      'roles/a/functions/f.ts': 'export const k3sUrl = () => 1, quote = () => 1, both = () => 1',
      'roles/b/functions/f.ts': 'export const both = () => 2',
      'roles/b/facts/k3s.ts': "export const k3s = { script: ':', parse: () => 1 }",
    },
  })
  expect(ran.exitCode).toBe(1)
  for (const name of [
    "function named 'k3sUrl'",
    "function named 'quote'",
    "function named 'both'",
    "group named 'k3s'",
  ])
    expect(ran.stderr).toContain(name)
})

it('uses the edited function of a copied role, which imports from other shipped roles', async () => {
  const dir = temporaryFolder()
  cpSync(join(root, 'roles/k3s_reset'), join(dir, 'roles/k3s_reset'), { recursive: true })
  cpSync(join(root, 'roles/kube_remove'), join(dir, 'roles/kube_remove'), { recursive: true })
  appendFileSync(join(dir, 'roles/kube_remove/functions/remove.ts'), '// Edited.\n')
  const file = join(dir, 'roles/k3s_reset/functions/reset.ts')
  writeFileSync(file, readFileSync(file, 'utf8').replace("'k3s-agent'", "'edited'"))
  const call = debugPlaybook('k3sResetServices({ k3s_reset_owned_items: [] }).join()')
  expect((await play(call, { dir })).messages).toEqual(['h1: k3s,edited'])
  expect((await play(call)).messages).toEqual(['h1: k3s,k3s-agent'])
})

it('does not take the shared code of the shipped roles for a role', async () => {
  const site = '- { hosts: h1, gather_facts: false, roles: [lib] }\n'
  const dir = temporaryFolder({ 'roles/lib/tasks/main.yaml': '- debug: { msg: own }\n' })
  expect((await play(site, { dir })).messages).toEqual(['h1: own'])
  expect((await play(site)).stderr).toContain("no role 'lib'")
})

it('runs the examples of docs/role-code.md', async () => {
  const page = readFileSync(join(root, 'docs/role-code.md'), 'utf8')
  const examples = [...page.matchAll(/```\w+\n(?:\/\/|#) (\S+)\n(.*?)```/gs)].map(([, path, text]) => [
    path!,
    text!,
  ])
  const ran = await play('- hosts: h1\n  roles: [web]\n', { files: Object.fromEntries(examples) })
  expect(ran.messages).toEqual([expect.stringMatching(/^h1: [1-9]\d* workers on port 80$/)])
})
