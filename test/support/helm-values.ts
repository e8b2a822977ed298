import * as fc from 'fast-check'
import { stringify } from 'yaml'

/** Values files, and what Helm 4 reads. An integration test confirms each with Helm. */
export const readableValues: readonly (readonly [text: string, values: object])[] = [
  ['a: 1\nb: { c: 1 }\n---\na: 3\nb: { d: true }\n', { a: 3, b: { c: 1, d: true } }],
  ['---\n# A comment\n---\na: 1\n...\n--- # last\nb: 2\n...\n', { a: 1, b: 2 }],
  ['a: { b: 1 }\n---\na: null\n---\na: { c: 1 }', { a: { c: 1 } }],
  [
    'a: !!binary aGk=\nb: !!str 1\nc: !!float 1\nd: !unsafe "{{ x }}"',
    { a: 'hi', b: '1', c: 1, d: '{{ x }}' },
  ],
  ['a: &a { k: 1 }\nb: { k: 2, <<: *a }\nc: { <<: *a, k: 2 }', { a: { k: 1 }, b: { k: 1 }, c: { k: 2 } }],
  ['a: { <<: { k: 1 }, <<: { k: 2 } }\nb: { <<: [{ k: 1 }, { k: 2 }] }', { a: { k: 2 }, b: { k: 1 } }],
  ['a: "x"#comment\nb: [1]# note\n"<<": 1', { a: 'x', b: [1], '<<': 1 }],
  ['a: 1\r\nkey: |\r\n  text', { a: 1, key: 'text\n' }],
  [
    'on: y\n1.10: 0o17\n0x10: 22:00\n9007199254740993: 1_0',
    { true: true, 1.1: 15, 16: '22:00', '9007199254740993': 10 },
  ],
  ['address: 0x52908400098527886E0F7030069857D2', { address: '0x52908400098527886E0F7030069857D2' }],
  ['a: "\\x7f\\N\\L"\nb: "0o644"', { a: '\x7f\u0085\u2028', b: '0o644' }],
]

const piece = fc.constantFrom(
  ...'ab01e_.+:- \t\n#"\'\\|>[]{},!%@=~?é',
  ...[': ', '- ', '? ', 'k: ', '<<: ', '\n ', '\n  ', '\n\n', ' # c', '|-', '>+', '|2', '&x ', '*x', '\\n'],
  ...[
    '0x',
    '0o',
    '0b',
    'no',
    'null',
    '.inf',
    '2001-01-01',
    '!!str ',
    '!!int ',
    '!!binary ',
    '9223372036854775808',
  ],
)
const textOf = (maxLength: number) => fc.array(piece, { maxLength }).map((pieces) => pieces.join(''))
const key = fc.constantFrom('a', 'b', 'c d', 'on', '1.50')
const { value } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    textOf(5),
    fc.constant(null),
    fc.array(tie('value'), { maxLength: 3 }),
    fc.dictionary(key, tie('value'), { maxKeys: 3 }),
  ),
}))
const style = fc.record({
  defaultStringType: fc.constantFrom(
    'PLAIN',
    'BLOCK_LITERAL',
    'BLOCK_FOLDED',
    'QUOTE_SINGLE',
    'QUOTE_DOUBLE',
  ),
  collectionStyle: fc.constantFrom('any', 'any', 'flow'),
  indentSeq: fc.boolean(),
})
const written = fc
  .tuple(fc.dictionary(key, value, { minKeys: 1 }), style)
  .map(([data, options]) =>
    stringify(data, { ...options, defaultKeyType: 'PLAIN', lineWidth: 24, minContentWidth: 12 }),
  )
const edited = fc
  .tuple(written, fc.nat(), fc.nat(2), textOf(2))
  .map(
    ([text, at, length, added]) =>
      text.slice(0, at % text.length) + added + text.slice((at % text.length) + length),
  )

/** One document, which may have mistakes. */
export const valuesDocument = fc
  .oneof(
    written,
    edited,
    textOf(5).map((text) => `z: &x { k: 1 }\na: ${text}`),
    textOf(5).map((text) => `a: [${text}]`),
    textOf(3).map((text) => `${text}: 1`),
  )
  .map((text) => (text.endsWith('\n') ? text : `${text}\n`))

export const valuesStream = fc
  .array(fc.tuple(fc.constantFrom('---\n', '--- # c\n', '---\r\n---\n', '...\n---\n'), written), {
    minLength: 2,
    maxLength: 3,
  })
  .map((parts) => parts.flat().slice(1).join(''))
