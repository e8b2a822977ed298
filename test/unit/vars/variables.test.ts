import { describe, expect, it } from 'vitest'
import type { Diagnostic } from '../../../runner/errors.js'
import { formatPosition } from '../../../runner/source.js'
import type { MappingNode } from '../../../runner/syntax/node.js'
import { variableProblem, variablesFromNode } from '../../../runner/vars/variables.js'
import { formatBrief, read } from '../syntax/support.js'

function variables(text: string) {
  const found: Diagnostic[] = []
  const node = read(text).node as MappingNode
  const vars = variablesFromNode(node, 'play-vars', (diagnostic) => found.push(diagnostic), { note: 'here' })
  return { vars, messages: found.map(formatBrief) }
}

describe('variables parsed from a mapping', () => {
  it('record their origin', () => {
    const { vars, messages } = variables('a: 1\nb: [<%= a %>]\n')
    expect(messages).toEqual([])
    expect(vars.get('a')?.value.constant?.value).toBe(1)
    expect([...vars.get('b')!.value.names]).toEqual(['a'])
    const { layer, note, span } = vars.get('b')!.origin
    expect([layer, note, formatPosition(span!)]).toEqual(['play-vars', 'here', 'file.yaml:2:1'])
  })

  it.each([
    ...['a-b', '1a', 'a b', 'a.b', 'ä', ''],
    ...['default', 'class', 'package', 'vars', 'locals', 'escapeFn', '__append', 'include'],
    ...['env', 'toJson', 'JSON', 'process', 'undefined', 'inventory_hostname', 'facts', 'omit'],
  ])('cannot be named %j', (name) => {
    const { vars, messages } = variables(`${JSON.stringify(name)}: 1\nok: 2\n`)
    expect(messages).toEqual([`1:1 ${JSON.stringify(name)} is not a valid variable name`])
    expect([...vars.keys()]).toEqual(['ok'])
  })

  it.each(['k3s_version', 'token', '_x', 'ansible_host', 'name', 'type', 'of'])('can be named %s', (name) => {
    expect(variableProblem(name)).toBeUndefined()
  })

  it('report errors in their values', () => {
    expect(variables('a: <%= 1 + %>\nb: "{{ x }}"\n').messages).toEqual([
      expect.stringMatching(/^1:\d+ Unexpected token/),
      '2:5 this playbook or role mixes two languages: {{ … }} is Jinja, other parts are JavaScript',
    ])
  })
})
