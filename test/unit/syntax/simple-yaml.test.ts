import fc from 'fast-check'
import { expect, it } from 'vitest'
import { stringify } from 'yaml'
import { parseSimpleYaml, type ScalarResolver } from '../../../runner/syntax/simple-yaml.js'
import { parseYamlStream } from '../../../runner/syntax/yaml-stream.js'
import { runs } from '../../support/properties.js'

/** Shows which scalars were resolved, and as what. */
const resolve: ScalarResolver = (text, _tag, isKey) => (isKey ? `key ${text}` : [text])
const valuesOf = (text: string): unknown[] =>
  parseYamlStream('a.yaml', text, resolve).map(({ value }) => value)

const piece = fc.constantFrom(
  ...'a1:- \t\n\r#"\'\\|>[]{},!%@`é\u0085\u00a0\ufeff',
  ...[
    ': ',
    '- ',
    '? ',
    'k: ',
    '<<: ',
    '\n ',
    '\n  ',
    '\n\n',
    '\r\n',
    ' # c',
    '|-',
    '>+',
    '|2',
    '\n---\n',
    '...',
    '&x ',
    '*x',
    '\\n',
  ],
)
const textOf = (maxLength: number) => fc.array(piece, { maxLength }).map((pieces) => pieces.join(''))
const key = fc.constantFrom('a', 'b', 'c d', 'constructor')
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
const document = fc
  .tuple(fc.dictionary(key, value, { minKeys: 1 }), style)
  .map(([data, options]) =>
    stringify(data, { ...options, defaultKeyType: 'PLAIN', nullStr: '', lineWidth: 12, minContentWidth: 4 }),
  )
const edited = fc
  .tuple(document, fc.nat(), fc.nat(2), textOf(2))
  .map(
    ([text, at, length, added]) =>
      text.slice(0, at % text.length) + added + text.slice((at % text.length) + length),
  )

it('gives the values of the full parser, or none', () => {
  let compared = 0
  const texts = fc.oneof(
    document,
    edited,
    textOf(9).map((text) => `a: ${text}`),
    textOf(7),
  )
  fc.assert(
    fc.property(texts, (text) => {
      const values = parseSimpleYaml(text, resolve)
      if (values) expect(values).toEqual(valuesOf(text))
      if (values) compared++
    }),
    { numRuns: runs(1500) },
  )
  expect(compared).toBeGreaterThan(runs(300))
})

const manifest =
  '---\n# A comment\nkind: A\n"spec":\n  list:\n  - { a: [1] }\n  empty:\n  text: |2\n     b\n    \n    \tc\n'
const large = manifest.repeat(400)

it('parses a usual manifest, also with CRLF and empty documents', () => {
  for (const text of [manifest, manifest.replaceAll('\n', '\r\n'), `---\n${manifest}---\n`])
    expect(parseSimpleYaml(text, resolve)).toEqual(valuesOf(text))
})

it('keeps the places of documents and errors in a large text', () => {
  expect(parseYamlStream('a.yaml', large, resolve)[399]!.place()).toBe('a.yaml:4392:1')
  expect(() => valuesOf(`${large}a: b: c\n`)).toThrow(/^a\.yaml:4401:4: /)
})

it.each([
  'a: &x { b: 1 }\nc: { <<: *x }',
  'a: { <<: { b: 1 } }',
  'a: !!str 1',
  '"__proto__": 1',
  "a:\n- 'b'c: d",
])('leaves %j to the full parser', (text) => expect(parseSimpleYaml(text, resolve)).toBeUndefined())
