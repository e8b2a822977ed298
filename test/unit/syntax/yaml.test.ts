import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { toPlain } from '../../../runner/syntax/read.js'
import { parseYaml, stringifyYaml } from '../../../runner/syntax/yaml.js'
import { read } from './support.js'

describe('documents', () => {
  it.each(['', '\n', '# a comment\n', '---\n', '---\n...\n'])(
    'parses %j as an empty document without errors',
    (text) => {
      expect(read(text)).toMatchObject({ node: undefined, found: [] })
    },
  )

  it('keeps keys as strings, exactly as written', () => {
    const { value } = read('on: 1\n"yes": 2\n1: 3\ny: 4\n0644: 5\n')
    expect(Object.entries(value as object)).toEqual([
      ['1', 3],
      ['on', 1],
      ['yes', 2],
      ['y', 4],
      ['0644', 5],
    ])
  })

  it('treats __proto__ as an ordinary key', () => {
    const { value } = read('__proto__: {polluted: true}\n')
    expect(Object.keys(value as object)).toEqual(['__proto__'])
    expect(({} as { polluted?: boolean }).polluted).toBeUndefined()
  })

  it('records the position, style and source text of scalars', () => {
    const { node } = read('a:\r\n  - "x\\n"\r\n  - 1.30\r\n')
    const list = node?.kind === 'mapping' ? node.entries[0]!.value : undefined
    const [quoted, plain] = list?.kind === 'sequence' ? list.items : []
    expect(quoted).toMatchObject({
      value: 'x\n',
      style: 'quoted',
      raw: '"x\\n"',
      span: { start: 8, end: 13 },
    })
    expect(plain).toMatchObject({ value: 1.3, style: 'plain', raw: '1.30' })
  })

  it('round-trips arbitrary values', async () => {
    const text = fc
      .string({ unit: 'grapheme' })
      .filter((s) => !/[\u0000-\u0008\u000b-\u001f\u007f-\u009f]/.test(s))
    const value = fc.letrec((tie) => ({
      value: fc.oneof(text, fc.boolean(), fc.integer(), fc.constant(null), tie('list'), tie('object')),
      list: fc.array(tie('value'), { maxLength: 4 }),
      object: fc.dictionary(text, tie('value'), { maxKeys: 4 }),
    })).object
    await fc.assert(
      fc.property(value, (object) => {
        const { value: back = {}, messages } = read(stringifyYaml(object))
        expect(messages).toEqual([])
        expect(back).toEqual(JSON.parse(JSON.stringify(object)))
      }),
      { numRuns: 200 },
    )
  })
})

describe('anchors', () => {
  it('resolves an alias', () => {
    expect(read('a: &x [1]\nb: *x\n').value).toEqual({ a: [1], b: [1] })
  })

  it('merges as PyYAML does: own keys win, then the first merged mapping', () => {
    const text = 'a: &a {p: 1, q: 1}\nb: &b {q: 2, r: 2}\nc: {<<: [*a, *b], r: 3, s: 4}\nd: {"<<": 1}\n'
    expect(read(text).value).toMatchObject({ c: { p: 1, q: 1, r: 3, s: 4 }, d: { '<<': 1 } })
  })

  it.each([
    ['a: *x\n', '1:4 no anchor is defined for *x above'],
    ['a: &x [*x]\n', '1:8 &x contains itself'],
    ['a: {<<: 1}\n', '1:9 << can only merge mappings'],
  ])('rejects %j', (text, message) => {
    expect(read(text).messages).toEqual([message])
  })

  it('stops an alias bomb', () => {
    const lines = ['a0: &a0 [x,x,x,x,x,x,x,x,x]']
    for (let n = 1; n < 30; n++)
      lines.push(
        `a${n}: &a${n} [${Array(9)
          .fill(`*a${n - 1}`)
          .join(',')}]`,
      )
    expect(read(lines.join('\n')).messages).toEqual([expect.stringMatching(/aliases add up to more than/)])
  })
})

describe('errors', () => {
  it.each([
    ['a: 1\n---\nb: 2\n', '2:1 a second document starts here; a file can only have one'],
    ['a: {{ x }}\n', '1:4 an unquoted {{ … }} is a mapping in YAML'],
    ['a: 1\nb: 2\na: 3\n', '3:1 the key "a" occurs twice in this mapping'],
    ['a:\n\t- b\n', '2:1 a tab cannot indent in YAML'],
    ['v: !reference abc\n', '1:4 unknown tag !reference'],
    ['v: !!binary abc\n', '1:4 unknown tag !!binary'],
    ['v: !!set {a}\n', '1:4 unknown tag !!set'],
    ['v: !!js/function x\n', '1:4 unknown tag !!js/function'],
    ['v: !!int x\n', '1:10 x is not a valid int'],
    ['? [a]\n: b\n', '1:3 a key must be plain text'],
    ['x: 0xFFFFFFFFFFFFFFFF\n', '1:4 0xFFFFFFFFFFFFFFFF is too large for a number and would lose digits'],
    ['x: @foo\n', '1:4 Plain value cannot start with reserved character @'],
    ['x: [<%= f(a, b) %>]\n', '1:5 YAML splits this template tag'],
    ['x: <%= "a #b" %>\n', '1:4 YAML splits this template tag'],
  ])('rejects %j with: %s', (text, message) => {
    const { node, messages } = read(text)
    expect(messages).toEqual([message])
    expect(node).toBeUndefined()
  })

  it.each([
    ['x: <%= a ? b : c %>\n', /quote the/],
    ['a: {{ x }} b\n', /<%= … %>/],
    ['x: {a: <%= {q: 1} %>}\n', /quote the/],
    ['a: b: c\n', /quote values/],
    ['a: 1\na: 2\n', /file\.yaml:1:1/],
    ['x: 1.30\n', /quote it: "1.30"/],
  ])('gives a hint for %j', (text, hint) => {
    expect(read(text).found[0]!.hint).toMatch(hint)
  })

  it('reports all errors at once', () => {
    expect(read('a: !x 1\nb: *y\nc: {d: 1, d: 2}\n').messages).toEqual([
      '1:4 unknown tag !x',
      '2:4 no anchor is defined for *y above',
      '3:11 the key "d" occurs twice in this mapping',
    ])
  })

  it.each([20_000, 200])('rejects %i levels of nesting', (depth) => {
    expect(read('['.repeat(depth) + ']'.repeat(depth)).messages[0]).toMatch(/nested/)
  })

  it('uses the last value of a duplicate key in a variable file, with a warning', () => {
    const found: string[] = []
    const file = { path: 'roles/r/defaults/main.yaml', text: 'a: 1\nb: 2\na: 3\n' }
    const node = parseYaml(file, ({ message, severity }) => {
      found.push(`${severity} ${message}`)
    })
    expect(node && toPlain(node)).toEqual({ a: 3, b: 2 })
    expect(found).toEqual(['warning the key "a" occurs twice in this mapping'])
  })

  it('warns about surprising numbers, and continues', () => {
    expect(read('v: 1.30\nt: 1:30\nm: 0644\n')).toMatchObject({
      value: { v: 1.3, t: 90, m: 420 },
      messages: ['~1:4 1.30 is read as the number 1.3', '~2:4 1:30 is read in base 60, as 90'],
    })
  })
})

describe('templates in plain scalars', () => {
  it.each([
    ['x: <%= a %>\n', '<%= a %>'],
    ['x: <%= a.b %>/<%= c["d"] %> # comment\n', '<%= a.b %>/<%= c["d"] %>'],
    ['x: <%= list.map(p => p * 2) %>\n', '<%= list.map(p => p * 2) %>'],
  ])('parses %j', (text, value) => {
    expect(read(text)).toMatchObject({ value: { x: value }, messages: [] })
  })

  it('parses templates in flow mappings', () => {
    expect(read('u: { port: <%= item.port %>, from: <%= item.from %> }\n').value).toEqual({
      u: { port: '<%= item.port %>', from: '<%= item.from %>' },
    })
  })
})

describe('explicit tags', () => {
  it('supports the core tags', () => {
    const text = 'a: !!str 0644\nb: !!int "3"\nc: !!bool "yes"\nd: ! 12\ne: !!map {x: 1}\nf: !!seq [1]\n'
    expect(read(text)).toMatchObject({
      value: { a: '0644', b: 3, c: true, d: '12', e: { x: 1 }, f: [1] },
      messages: [],
    })
  })
})

it('parses 60,000 lines', () => {
  const task = (n: number) =>
    `- name: task <%= n %> ${n}\n  copy:\n    src: a${n}\n    dest: /etc/b${n}\n    mode: "0644"\n  when: x === ${n}\n`
  const text = Array.from({ length: 10_000 }, (_, n) => task(n)).join('')
  const { node, messages } = read(text)
  expect(node?.kind === 'sequence' && node.items).toHaveLength(10_000)
  expect(messages).toEqual([])
}, 30_000)

/** As in PyYAML, continuation lines inside quotes and brackets may have any indentation. */
it.each<[string, unknown]>([
  ['a: "{{\n  x\n}}"\nb: 1\n', { a: '{{ x }}', b: 1 }],
  ["- a: '{{\n      x |\n    y }}\n\n  z'\n- b\n", [{ a: '{{ x | y }}\nz' }, 'b']],
  ['a: ["{%\nif x %}",\n"b"\n]\nb: { c: 1,\nd: 2 }\n', { a: ['{% if x %}', 'b'], b: { c: 1, d: 2 } }],
  ['a:\n  - b: "x\n"\n    c: 1\n  - d\n', { a: [{ b: 'x ', c: 1 }, 'd'] }],
])('parses under-indented continuation lines in %j', (text, value) => {
  const { node, messages } = read(text)
  expect(messages).toEqual([])
  expect(toPlain(node!)).toEqual(value)
})
