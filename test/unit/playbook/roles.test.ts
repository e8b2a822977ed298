import { describe, expect, it } from 'vitest'
import { play } from '../../support/playbook.js'

const playbook = '- hosts: web\n  gather_facts: false\n  roles: [r]\n'
const tasks = { 'roles/r/tasks/main.yaml': '- debug: { msg: ran }\n' }

/** Returns a role whose argument spec has the given lines under `main:`. */
const spec = (lines: string) => ({
  ...tasks,
  'roles/r/meta/argument_specs.yaml': `argument_specs:\n  main:\n    ${lines}\n`,
})
const option = (fields: string) => spec(`options: { x: ${fields} }`)

describe('meta/main.yaml of a role', () => {
  const meta = (text: string) => play(playbook, { files: { ...tasks, 'roles/r/meta/main.yaml': text } })

  it.each([
    ['dependancies: [s]', '1:1', /unknown key 'dependancies' in a role's meta[\s\S]*'dependencies'/],
    ['allow_duplicate: true', '1:1', /unknown key 'allow_duplicate'[\s\S]*'allow_duplicates'/],
    ['dependencies: s', '1:15', /'dependencies' must be a list, not text/],
    ['allow_duplicates: maybe', '1:19', /'allow_duplicates' must be true or false/],
  ])('rejects %s', async (text, position, message) => {
    const ran = await meta(`${text}\n`)
    expect(ran.stderr).toContain(`main.yaml:${position}: error:`)
    expect(ran.stderr).toMatch(message)
    expect(ran.exitCode).toBe(1)
  })

  it('accepts galaxy_info, collections and empty dependencies', async () => {
    const ran = await meta('galaxy_info: { author: a }\ncollections: [c.d]\ndependencies:\n')
    expect(ran).toMatchObject({ stderr: '', messages: ['h1: ran'] })
  })
})

describe('include_role and import_role', () => {
  const strict = option('{ required: true }')

  it.each(['include_role', 'import_role'])(
    '%s validates the argument spec only if rolespec_validate is true',
    async (word) => {
      const tasks = (validate: boolean) =>
        `- hosts: web\n  gather_facts: false\n  tasks: [{ ${word}: { name: r, rolespec_validate: ${validate} } }]\n`
      const ran = await play(tasks(false), { files: strict })
      expect(ran).toMatchObject({ stderr: '', exitCode: 0, messages: ['h1: ran'] })
      const checked = await play(tasks(true), { files: strict })
      expect(checked.stderr).toContain("requires the variable 'x'")
    },
  )

  it.each([
    ['rolespec_validation: false', '2:38', /did you mean 'rolespec_validate'/],
    ['rolespec_validate: maybe', '2:57', /'rolespec_validate' must be true or false/],
    ['allow_duplicates: maybe', '2:56', /'allow_duplicates' must be true or false/],
  ])('rejects %s', async (word, position, message) => {
    const ran = await play(`- hosts: web\n  tasks: [{ include_role: { name: r, ${word} } }]\n`, {
      files: tasks,
    })
    expect(ran.stderr).toContain(`play.yaml:${position}: error:`)
    expect(ran.stderr).toMatch(message)
    expect(ran.exitCode).toBe(1)
  })
})

it('accepts ansible.builtin.import_playbook', async () => {
  const files = { 'other.yaml': '- hosts: web\n  gather_facts: false\n  tasks: [{ debug: { msg: ran } }]\n' }
  const ran = await play('- ansible.builtin.import_playbook: other.yaml\n', { files })
  expect(ran).toMatchObject({ stderr: '', messages: ['h1: ran'] })
})

describe('argument specs', () => {
  it.each([
    ['{ type: strng }', '3:27', /'type' of the option 'x' .* is not a type: 'strng'[\s\S]*known: str, path/],
    ['{ type: list, elements: bol }', '3:43', /'elements' .* is not a type: 'bol'[\s\S]*'bool'/],
    ['{ requierd: true }', '3:21', /unknown key 'requierd'[\s\S]*did you mean 'required'/],
    ['{ chioces: [a] }', '3:21', /unknown key 'chioces'[\s\S]*did you mean 'choices'/],
    ['', '3:20', /the option 'x' of the entry point 'main' must be a mapping, not nothing/],
    ['{ required: maybe }', '3:31', /'required' .* must be true or false/],
    ['{ choices: a }', '3:30', /'choices' .* must be a list/],
    ['{ type: dict, options: { y: { type: itn } } }', '3:55', /'type' of the option 'y' of .*'int'/s],
    ['{ aliases: [z] }', '3:21', /'aliases' .* is not supported[\s\S]*assert/],
  ])('rejects the option %s', async (fields, position, message) => {
    const ran = await play(`${playbook}# tsplay: javascript\n`, { files: option(fields) })
    expect(ran.stderr).toMatch(message)
    expect(ran.stderr).toMatch(new RegExp(`argument_specs\\.yaml:${position}: error`))
    expect(ran.exitCode).toBe(1)
    expect(ran.events).toEqual([])
  })

  it.each([
    [spec('optoins: {}'), /unknown key 'optoins' in the entry point 'main'[\s\S]*did you mean 'options'/],
    [spec('options: [x]'), /'options' of the entry point 'main' must be a mapping, not a list/],
    [
      { ...tasks, 'roles/r/meta/argument_specs.yaml': 'argument_spec: {}\n' },
      /did you mean 'argument_specs'/,
    ],
    [
      { ...tasks, 'roles/r/meta/main.yaml': 'argument_specs: { main: { options: { x: } } }\n' },
      /main\.yaml:1:41: error: the option 'x'/,
    ],
  ])('rejects the structure %j', async (files, message) => {
    const ran = await play(`${playbook}# tsplay: javascript\n`, { files })
    expect(ran.stderr).toMatch(message)
    expect(ran.exitCode).toBe(1)
  })

  it.each([
    ['json', '{ a: 1 }', 5],
    ['jsonarg', "'[1]'", 5],
    ['bytes', '1.5GB', '10MBit'],
    ['bits', '10Mb', '10MB'],
  ])('supports the Ansible type %s', async (type, good, bad) => {
    const files = option(`{ type: ${type} }`)
    const vars = (value: unknown) => playbook.replace('roles', `vars: { x: ${value} }\n  roles`)
    expect(await play(vars(good), { files })).toMatchObject({
      stderr: '',
      exitCode: 0,
      messages: ['h1: ran'],
    })
    const ran = await play(vars(bad), { files })
    expect(ran.stderr).toMatch(new RegExp(`play\\.yaml:3:14: error: variable 'x' must be of type ${type}`))
    expect(ran.exitCode).toBe(1)
  })
})

it('lets a role import its own task file, and include a role that depends on it', async () => {
  const files = {
    'roles/a/tasks/outer.yaml':
      '- import_role: { name: a, tasks_from: inner }\n- include_role: { name: b }\n',
    'roles/a/tasks/inner.yaml': '- debug: { msg: inner }\n',
    'roles/b/meta/main.yaml': 'dependencies: [a]\n',
    'roles/b/tasks/main.yaml': '- debug: { msg: b }\n',
  }
  const playbook =
    '- hosts: h1\n  gather_facts: false\n  tasks: [import_role: { name: a, tasks_from: outer }]\n'
  expect((await play(playbook, { files })).messages).toEqual(['h1: inner', 'h1: b'])
})

it('rejects roles that depend on each other', async () => {
  const files = {
    'roles/a/meta/main.yaml': 'dependencies: [b]\n',
    'roles/b/meta/main.yaml': 'dependencies: [a]\n',
  }
  expect((await play('- hosts: h1\n  roles: [a]\n', { files })).stderr).toContain(
    "role 'a' depends on itself",
  )
})

it.each([
  ['a later use', '{}', '{}', '{ size: big }'],
  ['the play, which only the first use overrides', '{ size: big }', '{ size: 2 }', '{}'],
])('reports an invalid role variable of %s before the run', async (_, ofPlay, first, second) => {
  const files = {
    'roles/r/defaults/main.yaml': 'size: 1\n',
    'roles/r/meta/main.yaml': 'argument_specs: { main: { options: { size: { type: int } } } }\n',
  }
  const uses = [first, second].map((vars) => `{ include_role: { name: r }, vars: ${vars} }`)
  const ran = await play(`- { hosts: web, vars: ${ofPlay}, tasks: [${uses.join(', ')}] }\n`, { files })
  expect([ran.exitCode, ran.stderr]).toEqual([1, expect.stringContaining("'size' must be of type int")])
})
