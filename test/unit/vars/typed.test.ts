import { describe, expect, it } from 'vitest'
import { typedValue } from '../../../runner/vars/typed.js'
import { play } from '../../support/playbook.js'

describe('typedValue', () => {
  it.each([
    ['yes', 'bool', true],
    ['On', 'bool', true],
    ['1', 'bool', true],
    ['FALSE', 'bool', false],
    ['n', 'bool', false],
    ['maybe', 'bool', 'maybe'],
    ['5', 'int', 5],
    [' -3 ', 'int', -3],
    ['5.5', 'int', '5.5'],
    ['12345678901234567890', 'int', '12345678901234567890'],
    ['5.5', 'float', 5.5],
    ['a, b', 'list', ['a', 'b']],
    ['', 'list', []],
    ['yes', 'str', 'yes'],
    ['5', undefined, '5'],
    ['yes', 'toString', 'yes'],
    [1, 'bool', 1],
  ])('converts %j to the type %s where possible', (value, type, wanted) =>
    expect(typedValue(value, { type })).toEqual(wanted),
  )

  it('converts list elements', () =>
    expect(typedValue('1,x', { type: 'list', elements: 'int' })).toEqual([1, 'x']))
})

const role = {
  'roles/r/meta/argument_specs.yaml': `argument_specs:
  main:
    options:
      sure: { type: bool, default: false }
      replicas: { type: int }
      lost: { type: list, elements: str }
      label: { type: str }
  other: { options: { late: { type: bool } } }
`,
  'roles/r/defaults/main.yaml': 'sure: false\nreplicas: 1\nlost: []\nlabel: none\nlate: false\n',
  'roles/r/tasks/main.yaml':
    '- debug: { msg: "<%= JSON.stringify([sure, replicas, lost, label, late]) %>" }\n  when: sure\n',
}
const playbook = '- hosts: web\n  gather_facts: false\n  roles: [r]\n'
const expectedMessages = ['h1: [true,5,["a","b"],"yes",true]']
const words = ['sure=yes', 'replicas=5', 'lost=a,b', 'label=yes', 'late=true']

describe('the variable types in an argument spec', () => {
  it('convert strings from the command line', async () => {
    const ran = await play(playbook, { files: role, args: words.flatMap((word) => ['-e', word]) })
    expect(ran.messages).toEqual(expectedMessages)
  })

  it('convert strings from an INI inventory and from prompts', async () => {
    const files = {
      ...role,
      'inventory.yaml':
        '[web]\nh1 ansible_connection=local\n[web:vars]\nreplicas="5"\nsure=yes\nlate=true\nlost=a,b\n',
    }
    const withPrompt = playbook.replace('  roles', '  vars_prompt: [{ name: label, prompt: which }]\n  roles')
    expect((await play(withPrompt, { files, answers: ['yes'] })).messages).toEqual(expectedMessages)
  })

  it('apply in a dynamically included role, and in the play that lists the role', async () => {
    const withDynamicRole = playbook.replace(
      'roles: [r]',
      'vars: { which: r }\n  tasks: [{ include_role: { name: <%= which %> } }]',
    )
    const args = words.flatMap((word) => ['-e', word])
    expect((await play(withDynamicRole, { files: role, args })).messages).toEqual(expectedMessages)
    const withPostTask = `${playbook}  post_tasks: [{ debug: { msg: after }, when: sure }]\n`
    expect((await play(withPostTask, { files: role, args })).messages).toEqual([
      ...expectedMessages,
      'h1: after',
    ])
  })

  it('reject unconvertible strings before any host is contacted', async () => {
    const ran = await play(playbook, { files: role, args: ['-e', 'sure=maybe', '-e', 'replicas=many'] })
    expect(ran.exitCode).toBe(1)
    expect(ran.stderr).toContain("variable 'sure' must be of type bool, not string")
    expect(ran.stderr).toContain("variable 'replicas' must be of type int, not string")
    expect(ran.events).toEqual([])
  })

  it('do not apply if the play does not use the role', async () => {
    const plain = playbook.replace('roles: [r]', 'tasks: [{ debug: { msg: "<%= typeof sure %>" } }]')
    expect((await play(plain, { files: role, args: ['-e', 'sure=yes'] })).messages).toEqual(['h1: string'])
  })
})
