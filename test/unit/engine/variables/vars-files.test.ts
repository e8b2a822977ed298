import { describe, expect, it } from 'vitest'
import { play } from '../../../support/playbook.js'

const show = '  tasks: [{ debug: { msg: <%= colour %> } }]\n'
const playbook = (files: string, more = '  gather_facts: false\n') =>
  `- hosts: web\n${more}  vars: { base: grey }\n  vars_files: ${files}\n${show}`

describe('vars_files with templated names', () => {
  it('load a different file for each host', async () => {
    const ran = await play(playbook('["vars/<%= own %>.yaml"]'), {
      hosts: 2,
      files: { 'vars/1.yaml': 'colour: red\n', 'vars/2.yaml': 'colour: <%= base %>\n' },
    })
    expect(ran.messages).toEqual(['h1: red', 'h2: grey'])
  })

  it('can use facts in the name, and fall back through a list of names', async () => {
    const ran = await play(
      playbook('[["<%= facts.os.family %>-none.yaml", "<%= facts.hostname %>-none.yaml", all.yaml]]', ''),
      {
        files: { 'vars/all.yaml': 'colour: blue\n', 'vars/x-none.yaml': 'colour: red\n' },
      },
    )
    expect(ran.stderr).toBe('')
    expect(ran.messages).toEqual(['h1: blue'])
  })

  it('keep their precedence: later files win, and -e overrides all', async () => {
    const files = { 'vars/1.yaml': 'colour: red\n', 'last.yaml': 'colour: green\n' }
    const [late, early] = ['["<%= own %>.yaml", last.yaml]', '[last.yaml, "<%= own %>.yaml"]']
    expect((await play(playbook(late), { files })).messages).toEqual(['h1: green'])
    expect((await play(playbook(early), { files })).messages).toEqual(['h1: red'])
    expect((await play(playbook(early), { files, args: ['-e', 'colour=pink'] })).messages).toEqual([
      'h1: pink',
    ])
  })

  it('are skipped while the facts in their names are not gathered', async () => {
    const factNamedPlaybook = playbook('["<%= facts.os.family %>.yaml"]').replace(
      '<%= colour %>',
      "<%= vars.colour ?? 'none' %>",
    )
    const ran = await play(factNamedPlaybook, { files: { 'vars/any.yaml': 'colour: red\n' } })
    expect(ran.messages).toEqual(['h1: none'])
  })

  it('fail the host if the file is missing after facts are gathered', async () => {
    const ran = await play(playbook('["<%= facts.os.family %>-x.yaml"]', ''), {
      files: { 'vars/other-x.yaml': 'colour: red\n' },
    })
    expect(ran.exitCode).toBe(2)
    expect(ran.stdout).toMatch(/the file of variables does not exist: \S+-x\.yaml/)
  })

  it('report a missing file before the run if the name is already known', async () => {
    const ran = await play(playbook('["<%= own %>.yaml"]'), {
      hosts: 2,
      files: { 'vars/1.yaml': 'colour: red\n' },
    })
    expect(ran.exitCode).toBe(1)
    expect(ran.stderr).toMatch(
      /play\.yaml:4:16: error: the file of variables does not exist: 2\.yaml \(for h2\)/,
    )
    expect(ran.events).toEqual([])
  })

  it.each([
    [
      'a name that matches no file',
      '["<%= own %>-x.yaml"]',
      {},
      /no variables file matches <%= own %>-x\.yaml/,
    ],
    [
      'an undefined variable in the name',
      '["<%= owned %>.yaml"]',
      { 'vars/1.yaml': 'colour: red\n' },
      /nothing defines the variable 'owned'/,
    ],
    [
      'a syntax error in any matching file',
      '["<%= facts.os.family %>.yaml"]',
      { 'vars/1.yaml': 'colour: red\n', 'vars/2.yaml': 'colour: [\n' },
      /vars\/2\.yaml:\d+:\d+/,
    ],
    [
      'an undefined variable in any matching file',
      '["<%= facts.os.family %>.yaml"]',
      { 'vars/1.yaml': 'colour: <%= reed %>\n' },
      /nothing defines the variable 'reed'/,
    ],
  ])('reject %s before the run', async (_, names, files, message) => {
    const ran = await play(playbook(names), { files })
    expect(ran.exitCode).toBe(1)
    expect(ran.stderr).toMatch(message)
    expect(ran.events).toEqual([])
  })
})
