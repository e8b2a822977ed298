import { describe, expect, it } from 'vitest'
import { omit } from '../../../../runner/expression/index.js'
import { Secret } from '../../../../runner/secrets/secret.js'
import { failure, scopeOf, tree } from '../support.js'

function jinja(text: string, values: Readonly<Record<string, unknown>> = {}): unknown {
  const { compiled, messages } = tree(`v: ${JSON.stringify(text)}\n`, { jinja: 'inventory' })
  if (messages.length > 0) throw new Error(messages.join('\n'))
  return (compiled!.evaluate(scopeOf(values)) as { v: unknown }).v
}

const lazy = (values: Record<string, unknown>): object => new Proxy(values, {})

const cluster = {
  groups: { server: ['s1', 's2'] },
  hostvars: lazy({ s1: lazy({ ansible_host: '10.0.0.1', facts: { hostname: 'one' } }), s2: lazy({}) }),
}

describe('Jinja in inventories', () => {
  it('evaluates the endpoint expression from k3s-ansible', () => {
    const text = "{{ hostvars[groups['server'][0]]['ansible_host'] | default(groups['server'][0]) }}"
    expect(jinja(text, cluster)).toBe('10.0.0.1')
    expect(jinja(text.replaceAll('[0]', '[1]'), cluster)).toBe('s2')
  })

  it.each<[string, unknown]>([
    ['{{ n }}', 3],
    ['{{ n + 1 }}', 4],
    ['n={{ n }}.', 'n=3.'],
    ['{{ yes }} and {{ nothing }}', 'True and '],
    ['{{ list }}', [1, 2, 2]],
    ['{{ o.a.b }}', 'x'],
    ["{{ o['a']['b'] | upper }}", 'X'],
    ['{{ none_such | default("d") }}', 'd'],
    ['{{ none_such | d }}', ''],
    ['{{ none_such.deep.er | default(n) }}', 3],
    ['{{ "" | default("d", true) }}', 'd'],
    ['{{ none_such is defined }}', false],
    ['{{ n is not defined }}', false],
    ["{{ 'a' if n > 2 else 'b' }}", 'a'],
    ["{{ list | unique | join(',') }}", '1,2'],
    ['{{ list | length }}', 3],
    ['{{ list | first }}-{{ list | last }}', '1-2'],
    ['{{ "7" | int + 1 }}', 8],
    ['{{ "x" | int }}', 0],
    ['{{ "yes" | bool }}', true],
    ['{{ n | string }}', '3'],
    ["{{ 'a.b' | replace('.', '-') }}", 'a-b'],
    ["{{ ' a ' | trim }}", 'a'],
    ["{{ 'hé' | b64encode | b64decode }}", 'hé'],
    ['{{ o | to_json }}', '{"a": {"b": "x"}}'],
    ['{{ o | to_yaml }}', 'a: {b: x}\n'],
    ["{{ o | combine({'c': 1}) }}", { a: { b: 'x' }, c: 1 }],
    ["{{ hosts | map(attribute='name') | list }}", ['h1', 'h2']],
    ["{{ ['a', 'b'] | map('upper') | join }}", 'AB'],
    ["{{ hosts | selectattr('up') | map(attribute='name') | first }}", 'h2'],
    ["{{ hosts | rejectattr('name', 'eq', 'h1') | length }}", 1],
    ['{% for i in list %}[{{ i }}]{% endfor %}', '[1][2][2]'],
    ['{% set m = n * 2 %}{{ m }}', 6],
    ['{{ [1] == [1] }}', true],
    ["{{ '1' == 1 }}", false],
    ["{{ 'a' ~ yes }}", 'aTrue'],
    ['{{ range(3) }}', [0, 1, 2]],
    ['{{ n | ternary("a", "b") }}', 'a'],
    ['{{ (nope is defined) | ternary(nope | join(", "), "none") }}', 'none'],
    ["{{ 'a' in ['a'] and 'b' not in ['a'] }}", true],
  ])('%s', (text, expected) => {
    const hosts = [
      { name: 'h1', up: false },
      { name: 'h2', up: true },
    ]
    expect(
      jinja(text, { n: 3, yes: true, nothing: null, list: [1, 2, 2], o: { a: { b: 'x' } }, hosts }),
    ).toEqual(expected)
  })

  it('exposes facts under their Ansible names', () => {
    const facts = {
      hostname: 'n1',
      machine: 'x86_64',
      os: { family: 'debian', id: 'ubuntu' },
      cpu: { count: 4 },
      memory: { total_mb: 2048 },
      network: { default_ipv4: { address: '10.0.0.5' } },
    }
    expect(jinja('{{ ansible_facts.default_ipv4.address }}', { facts })).toBe('10.0.0.5')
    expect(jinja("{{ ansible_facts['os_family'] }}/{{ ansible_distribution }}", { facts })).toBe(
      'Debian/Ubuntu',
    )
    expect(jinja('{{ ansible_processor_vcpus * ansible_memtotal_mb }}', { facts })).toBe(8192)
    expect(jinja('{{ hostvars.s1.ansible_facts.hostname }}', cluster)).toBe('one')
    const getent_passwd = { root: ['x', '0'] }
    expect(
      jinja('{{ ansible_facts.getent_passwd.root[1] + getent_passwd.root[1] }}', {
        facts: { getent_passwd },
      }),
    ).toBe('00')
  })

  it('provides a default for ansible_connection', () => {
    const connection = (variables: object) => jinja('{{ ansible_connection }}', { ...variables })
    expect(connection({ inventory_hostname: 'h1' })).toBe('ssh')
    expect(connection({ inventory_hostname: 'localhost' })).toBe('local')
    expect(connection({ inventory_hostname: 'localhost', ansible_host: '10.0.0.1' })).toBe('ssh')
    expect(connection({ inventory_hostname: 'localhost', ansible_port: 2222 })).toBe('ssh')
    expect(connection({ inventory_hostname: 'h1', ansible_connection: 'local' })).toBe('local')
  })

  it('finds the required variables at compile time', () => {
    const names = (text: string) =>
      [...tree(`v: ${JSON.stringify(text)}\n`, { jinja: 'inventory' }).compiled!.names].sort()
    expect(names('{{ a + b.c[d] }} {{ e | default(f) }} {{ g is defined }}')).toEqual(['a', 'b', 'd'])
    expect(names('{% for i in list %}{{ i }}{{ loop.index }}{% endfor %}')).toEqual(['list'])
    expect(names('{{ ansible_facts.hostname }}')).toEqual(['facts'])
  })

  it('reveals secrets and supports omit', () => {
    expect(jinja('t={{ t }}', { t: new Secret('s3cret') })).toBe('t=s3cret')
    const { compiled } = tree('a: 1\nb: "{{ none_such | default(omit) }}"\n', { jinja: 'inventory' })
    expect(compiled?.evaluate(scopeOf({ omit }))).toEqual({ a: 1 })
  })

  it('keeps the unevaluated source in the `written` field', () => {
    expect(tree('a: "{{ x }}"\nb: 1\n', { jinja: 'inventory' }).compiled?.written).toEqual({
      a: '{{ x }}',
      b: 1,
    })
  })
})

describe('sandboxing', () => {
  it.each(["{{ lookup('pipe','id') }}", '<%= process.exit(1) %>', `\${1}`])(
    'does not evaluate the value %s',
    (text) => {
      expect(jinja('{{ x }}', { x: text })).toBe(text)
      expect(jinja('a {{ x }}', { x: text })).toBe(`a ${text}`)
    },
  )

  it.each([
    "{{ ''.constructor }}",
    '{{ o.constructor.constructor }}',
    '{{ o.__proto__ }}',
    "{{ o['hasOwnProperty'] }}",
    '{{ l.map }}',
    '{{ o.__class__.__mro__ }}',
  ])('treats %s as undefined', (text) => {
    expect(failure(() => jinja(text, { o: {}, l: [] })).message).toMatch(/is undefined$/)
  })

  it('treats __proto__ as an ordinary key', () => {
    const o = JSON.parse('{"__proto__": {"polluted": 1}}') as object
    expect(jinja('{{ o.__proto__.polluted }}', { o })).toBe(1)
    expect(jinja("{{ {} | combine({'__proto__': {'polluted': 1}}) | to_json }}")).toBe(
      '{"__proto__": {"polluted": 1}}',
    )
    expect(({} as Record<string, unknown>).polluted).toBeUndefined()
  })

  it.each([
    ['{{ range(100000000) }}', /more than 1000000 numbers/],
    [
      '{% for a in range(1000) %}{% for b in range(1000) %}{{ a }}{% endfor %}{% endfor %}',
      /stopped after 1000000 steps/,
    ],
  ])('stops %s at a resource limit', (text, message) => {
    expect(() => jinja(text)).toThrow(message)
  })
})

describe('errors', () => {
  const compileErrors = (text: string) => tree(`v: ${text}\n`, { jinja: 'inventory' }).messages

  it.each([
    ['"a {{ x y }}"', '1:12 expected the end of the tag, not y'],
    ['"{{ x | }}"', '1:12 expected a name, not the end of the tag'],
    ['"{% if x %}a"', '1:15 {% endif %} is missing'],
    [
      '"{% autoescape true %}{{ x }}{% endautoescape %}"',
      '1:5 autoescape can only be false: use the filter escape',
    ],
    ['"{% fi %}{{ x }}"', '1:5 unknown statement fi'],
    ['"{{ [1, }}"', '1:13 this tag is not closed'],
    ['"{{ x }} <%= y %>"', []],
    ['"{{ x"', []],
  ])('checks the syntax of %s', (text, message) => {
    expect(compileErrors(text)).toEqual([message].flat())
  })

  it.each([
    ['a {{ host_nme }}', '1:10 nothing defines the variable host_nme', 'did you mean host_name?'],
    ['{{ o.missing }}', '1:5 o.missing is undefined', 'if it may be absent, write o.missing | default(…)'],
    ['a {{ 1 | lowr }}', '1:14 unknown filter lowr', 'did you mean lower?'],
    ['{{ 1 is od }}', '1:13 unknown test od', undefined],
    ["{{ lookup('pip', 'x') }}", '1:8 unknown lookup pip', undefined],
    [
      "{{ 'a' | indent(size=2) }}",
      '1:14 indent does not take the argument size: it takes width, first, blank',
      undefined,
    ],
    ['{{ none_such | upper }}', '1:8 nothing defines the variable none_such', undefined],
  ])('reports the location of the error in %s', (text, message, hint) => {
    const found = failure(() => jinja(text, { host_name: 'h', o: {} }))
    expect(found.message).toBe(message)
    if (hint) expect(found.hint).toBe(hint)
  })
})
