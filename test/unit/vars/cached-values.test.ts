import { describe, expect, it } from 'vitest'
import { compileNode, constant } from '../../../runner/expression/index.js'
import type { Cache } from '../../../runner/expression/variable-cache.js'
import type { Layer } from '../../../runner/vars/layers.js'
import { allNames, createSharingScope } from '../../../runner/vars/scope.js'
import { stackOf } from '../../../runner/vars/stack.js'
import { play, temporaryFolder } from '../../support/playbook.js'
import { read } from '../syntax/support.js'

function layer(name: Layer['name'], values: Readonly<Record<string, unknown>>): Layer {
  const vars = Object.entries(values).map(([key, value]) => [
    key,
    { value: constant(value), origin: { layer: name } },
  ])
  return { name, vars: new Map(vars as never) }
}

/** Returns a factory for scopes that share one value cache and differ only in the variables set by tasks. */
function scopeFactory(computed: Readonly<Record<string, string>>) {
  const vars = Object.entries(computed).map(([name, text]) => {
    const value = compileNode(read(JSON.stringify(text)).node!, () => expect.unreachable())
    return [name, { value, origin: { layer: 'play-vars' } }] as const
  })
  const stack = stackOf([{ name: 'play-vars', vars: new Map(vars) }])
  const cache: Cache = { own: new WeakMap() }
  const magic = new Map()
  return (set: Layer['vars'], onVariable?: (name: string) => void) => {
    return createSharingScope({ stack, magic, cache, set, onVariable })
  }
}

describe('cached values shared between scopes', () => {
  it('are recomputed only if a dependency changes', () => {
    const scope = scopeFactory({ a: '<%= [x] %>', b: '<%= [a] %>', c: '<%= [1] %>' })
    const one = layer('set-fact', { x: 1 }).vars
    const first = scope(one)
    const [b, c] = ['b', 'c'].map((name) => first.lookup(name)?.value)
    expect(b).toEqual([[1]])
    const two = scope(new Map([...one, ...layer('set-fact', { y: 1 }).vars]))
    expect(two.lookup('b')?.value).toBe(b)
    const three = scope(new Map([...one, ...layer('set-fact', { x: 2 }).vars]))
    expect(three.lookup('b')?.value).toEqual([[2]])
    expect(three.lookup('c')?.value).toBe(c)
  })

  it('keep their old value in an older scope', () => {
    const scope = scopeFactory({ a: '<%= [x] %>' })
    const before = scope(layer('set-fact', { x: 1 }).vars)
    const after = scope(layer('set-fact', { x: 2 }).vars)
    expect(before.lookup('a')?.value).toEqual([1])
    expect(after.lookup('a')?.value).toEqual([2])
  })

  it('are recomputed for each loop item they depend on, even indirectly', () => {
    const scope = scopeFactory({ a: "<%= [vars.item ?? 'none'] %>", b: '<%= [a] %>', c: '<%= [1] %>' })(
      new Map(),
    )
    expect(scope.lookup('b')?.value).toEqual([['none']])
    const items = [1, 2].map((item) => scope.extend([layer('loop-vars', { item })]))
    expect(items.map((each) => each.lookup('b')?.value)).toEqual([[[1]], [[2]]])
    expect(scope.lookup('b')?.value).toEqual([['none']])
    expect(items[0]!.lookup('c')?.value).toBe(items[1]!.lookup('c')?.value)
  })

  it('report all their dependencies on a cache hit', () => {
    const scope = scopeFactory({ a: '<%= [x] %>', b: '<%= [a] %>' })
    const set = layer('set-fact', { x: 1 }).vars
    scope(set).lookup('b')
    const reported: string[] = []
    scope(set, (name) => reported.push(name)).lookup('b')
    expect(reported).toEqual(['b', 'a', 'x'])
    expect(reported).not.toContain(allNames)
  })
})

describe('variables in a run', () => {
  it('a typed role variable follows changes on other hosts', async () => {
    const dir = temporaryFolder({
      'roles/r/meta/argument_specs.yaml': 'argument_specs: { main: { options: { size: { type: int } } } }\n',
      'roles/r/tasks/main.yaml': `- debug: { msg: <%= size + 1 %> }
- set_fact: { x: 5 }
  when: inventory_hostname === 'h2'
- debug: { msg: <%= size + 1 %> }
`,
    })
    const playbook = `- hosts: web
  gather_facts: false
  vars: { size: <%= String(hostvars.h2.x ?? 1) %> }
  roles: [r]
`
    const { messages } = await play(playbook, { dir, hosts: 2 })
    expect(messages.filter((line) => line.startsWith('h1: '))).toEqual(['h1: 2', 'h1: 6'])
  })

  it('a cached value follows changes to a variable named facts', async () => {
    const { messages } = await play(
      `- hosts: h1
  gather_facts: false
  vars: { shown: "{{ facts }}" }
  tasks:
    - set_fact: { facts: 1 }
    - debug: { msg: "{{ shown }}" }
    - set_fact: { facts: 2 }
    - debug: { msg: "{{ shown }}" }
      vars: { facts: 3 }
    - debug: { msg: "{{ shown }}" }
`,
      { hosts: 1 },
    )
    expect(messages.filter((line) => line.startsWith('h1: '))).toEqual(['h1: 1', 'h1: 2', 'h1: 2'])
  })

  it('hostvars has a variable named facts in Jinja', async () => {
    const { messages } = await play(`- hosts: h1
  gather_facts: false
  tasks:
    - set_fact: { facts: 1 }
    - debug: { msg: "{{ hostvars.h1.facts }}" }
`)
    expect(messages).toEqual(['h1: 1'])
  })

  it.each(['facts', 'groups'])('set_fact in JavaScript refuses the name %s', async (name) => {
    const { exitCode, stderr } = await play(`# tsplay: javascript
- hosts: h1
  tasks:
    - set_fact: { ${name}: 1 }
`)
    expect(exitCode).toBe(1)
    expect(stderr).toContain(`'${name}' is not a valid variable name`)
  })

  it('each task sees its own scope, regardless of the previous task', async () => {
    const { messages } = await play(
      `- hosts: h1
  gather_facts: false
  vars: { a: play, shown: "<%= [a, vars.b ?? '-', vars.item ?? '-'].join() %>" }
  tasks:
    - debug: { msg: <%= shown %> }
    - debug: { msg: <%= shown %> }
      vars: { a: task }
    - debug: { msg: <%= shown %> }
      loop: [1, 2]
    - set_fact: { b: 1 }
    - debug: { msg: <%= shown %> }
      vars: { a: task }
    - block:
        - debug: { msg: <%= shown %> }
        - set_fact: { a: set }
        - debug: { msg: <%= shown %> }
      vars: { a: block }
    - debug: { msg: <%= shown %> }
`,
      { hosts: 1 },
    )
    expect(messages.filter((line) => line.startsWith('h1: '))).toEqual([
      'h1: play,-,-',
      'h1: task,-,-',
      'h1: play,-,1',
      'h1: play,-,2',
      'h1: task,1,-',
      'h1: block,1,-',
      'h1: set,1,-',
      'h1: set,1,-',
    ])
  })
})
