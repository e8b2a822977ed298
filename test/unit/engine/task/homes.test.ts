import { homedir, userInfo } from 'node:os'
import { expect, it } from 'vitest'
import { play } from '../../../support/playbook.js'

const me = userInfo().username
const tasks = (...lines: readonly string[]) =>
  `- hosts: web\n  gather_facts: false\n  tasks:\n${lines.map((line) => `    - ${line}\n`).join('')}`

it("expands ~user/ to that user's home directory on the host", async () => {
  const ran = await play(
    tasks(
      `{ stat: { path: "~${me}/" }, register: a }`,
      `{ stat: { path: "~${me}" }, register: b }`,
      `{ command: pwd, args: { chdir: "~${me}", removes: "~${me}/." }, register: c }`,
      "debug: { msg: \"{{ [a.stat.path, b.stat.path, c.stdout] | map('regex_replace', '/$', '') | unique | list }}\" }",
    ),
  )
  expect(ran.stderr).toBe('')
  expect(ran.messages).toEqual([`h1: ["${homedir()}"]`])
})

it('fails if the user does not exist on the host', async () => {
  const ran = await play(tasks('file: { path: ~no-such-user/x, state: touch }'))
  expect(ran.exitCode).toBe(2)
  expect(JSON.stringify(ran.events)).toContain('the host has no user no-such-user')
})

it('does not expand ~ in arguments that are not paths', async () => {
  const ran = await play(
    tasks(`{ shell: "echo '~${me}/x'", register: r }`, 'debug: { msg: "{{ r.stdout }}" }'),
  )
  expect(ran.messages).toEqual([`h1: ~${me}/x`])
})

it('expands ~/ in the shell argument of the user module', async () => {
  const ran = await play(tasks(`user: { name: ${me}, shell: ~/own-shell }`), { args: ['--check'] })
  expect(ran.stdout).toContain(`${homedir()}/own-shell`)
})
