import { describe, expect, it } from 'vitest'
import { play } from '../../support/playbook.js'

const outer = (more = '') =>
  `- hosts: web\n  gather_facts: false\n  tasks:\n    - include_tasks: in.yaml\n      loop: [a, b]\n${more}`
const inner = (more = '') => `- block:\n    - debug: { msg: <%= item %> }\n      loop: [1]\n${more}`
const loopVarControl = '      loop_control: { loop_var: outer }\n'

describe('a loop inside a looped include', () => {
  it('runs with a warning if both use the same loop variable', async () => {
    const ran = await play(outer(), { files: { 'in.yaml': inner() } })
    expect(ran.stderr).toMatch(/in\.yaml:3:13: warning: the loop variable 'item'/)
    expect(ran.messages).toEqual(['h1: 1', 'h1: 1'])
  })

  it('produces a single warning if there is another include in between', async () => {
    const files = { 'in.yaml': '- include_tasks: deep.yaml\n', 'deep.yaml': inner() }
    const { stderr } = await play(outer(), { files })
    expect(stderr.match(/warning/g)).toHaveLength(1)
    expect(stderr).toMatch(/deep\.yaml:3:13/)
  })

  it.each([
    ['the outer loop sets loop_var', outer(loopVarControl), inner()],
    ['the inner loop sets loop_var', outer(), inner(loopVarControl)],
    ['the inner task does not loop', outer(), '- debug: { msg: <%= item %> }\n'],
  ])('produces no warning if %s', async (_, playbook, file) => {
    const ran = await play(playbook, { files: { 'in.yaml': file.replace(/<%= item %>/, 'x') } })
    expect(ran.stderr).toBe('')
  })
})
