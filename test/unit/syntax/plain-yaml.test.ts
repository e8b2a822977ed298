import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Diagnostic } from '../../../runner/errors.js'
import type { Node } from '../../../runner/syntax/node.js'
import { readPlainYaml } from '../../../runner/syntax/plain-yaml.js'
import { parseAnyYaml } from '../../../runner/syntax/yaml.js'
import { runs } from '../../support/properties.js'

const root = resolve(import.meta.dirname, '../../..')

function filesBelow(folder: string): string[] {
  return readdirSync(folder).flatMap((name) => {
    const path = join(folder, name)
    return statSync(path).isDirectory() ? filesBelow(path) : /\.ya?ml$/.test(name) ? [path] : []
  })
}

const texts = ['roles', 'playbooks', 'inventories', 'test/e2e', 'test/cases', 'test/unit']
  .filter((folder) => existsSync(join(root, folder)))
  .flatMap((folder) => filesBelow(join(root, folder)).map((path) => readFileSync(path, 'utf8')))

/** Parses text with both the fast and the full parser. `node` is undefined if the fast parser falls back. */
function parseWithBoth(text: string) {
  const file = { path: 'x.yaml', text }
  const [quick, full]: [Diagnostic[], Diagnostic[]] = [[], []]
  const node = readPlainYaml(file, (each) => quick.push(each))
  return { node, quick, other: parseAnyYaml(file, (each) => full.push(each), false), full }
}

/** Converts a node for comparison. Drops the end offset of blocks, which may or may not include trailing comments. */
function trimmed(node: Node | undefined): unknown {
  if (!node) return undefined
  const { file, start, end } = node.span
  const isBlock = node.kind !== 'scalar' && !/[[{]/.test(file.text[start]!)
  const range = isBlock ? [start] : [start, end]
  if (node.kind === 'scalar') return [node.value, node.style, node.raw, range]
  if (node.kind === 'sequence') return [range, node.items.map(trimmed)]
  return [
    range,
    node.entries.map(({ key, keySpan, value }) => [key, keySpan.start, keySpan.end, trimmed(value)]),
  ]
}

function expectSame(text: string): boolean {
  const { node, quick, other, full } = parseWithBoth(text)
  if (!node) {
    expect(quick).toEqual([])
    return false
  }
  expect(trimmed(node), text).toEqual(trimmed(other))
  expect(quick).toEqual(full)
  return true
}

describe('the fast parser for a subset of YAML', () => {
  it('agrees with the full parser, and handles most of the YAML files in the repository', () => {
    const parsedByFastParser = texts.filter(expectSame)
    expect(parsedByFastParser.length).toBeGreaterThan(texts.length / 2)
  })

  it.each([
    'a: 1.30\nb: 0644\nc: yes\n',
    'a: |\n  one\n\n   two\n\nb: >-\n  one\n  two\n\n  three\n',
    'a:\n- b: [x, "y", { z: \'it\'\'s\' }] # said\n  c:\n- d: "q\\n\\"\\\\"\n',
    '{\n  "a": [\n    1,\n    "\\u00e9 \\ud83d\\ude00"\n  ],\n  "b": {}\n}\n',
    '[{"a":1,"b":[true,null,-0.5]},{"c":{"d":"e: f"}}]\n',
    'a: [b,\n  c]\nd: {\n  e: f }\n',
    '---\na: <%= b %>/<%= c %>\nd: { e: <%= f %>, g: https://h/i?j=k&l }\n',
  ])('parses %j', (text) => expect(expectSame(text)).toBe(true))

  it.each([
    'a: *b\n',
    'a: &b c\n',
    'a: !!str 1\n',
    'a: b: c\n',
    'a: b\n  c\n',
    'a: "b\n  c"\n',
    'a:\tb\n',
    'a: b\n b: c\n',
    'a: b\na: c\n',
    '<<: { a: 1 }\n',
    'a: |2\n   b\n',
    'a: [b,\n  c\n  d]\n',
    'a: [b,\n---\n  c]\n',
    'a: [b, # c\n  d]\n',
    'a: b\n---\nc: d\n',
    'a: {{ b }}\n',
    'a: { b: <%= c(d, e) %> }\n',
    '- a\nb: c\n',
    'a: b\n- c\n',
    'a: "\\x41"\n',
    'a: @b\n',
    '? a\n: b\n',
    'a',
    'a: b',
    '',
    '# nothing\n',
    '- - a\n',
    'a: { b: c, b: d }\n',
    'a: [b: c]\n',
    'a: 0xFFFFFFFFFFFFFFFFFF\n',
  ])('falls back to the full parser for %j', (text) => expect(expectSame(text)).toBe(false))

  it('folds block scalars like the full parser', () => {
    const line = fc.constantFrom('  a', '  b c', '    d', '     e', '', '', '   ', 'x: y')
    const lines = fc.array(line, { minLength: 1, maxLength: 9 })
    let fastParseCount = 0
    fc.assert(
      fc.property(lines, fc.constantFrom('>', '>-', '|', '|-'), (each, mark) => {
        if (expectSame(`k: ${mark}\n${each.join('\n')}\n`)) fastParseCount++
      }),
      { numRuns: runs(500) },
    )
    // The input is random. Half the typical count is enough to show that the fast parser did not always fall back.
    expect(fastParseCount).toBeGreaterThan(50)
  })

  it('never disagrees with the full parser on random input', () => {
    const piece = fc.constantFrom(
      ...[
        'a',
        'b: ',
        '- ',
        ': ',
        ':',
        '\n',
        '\n  ',
        '\n    ',
        '\n\n',
        ' ',
        ' # c',
        '#',
        '"',
        "'",
        '|',
        '>',
        '>-',
        '|-\n',
        '[',
        ']',
      ],
      ...[
        '{',
        '}',
        ', ',
        ',',
        '\\',
        '<%= x %>',
        '<%',
        '%>',
        '&a',
        '*a',
        '!t',
        '1',
        '1.30',
        '~',
        'yes',
        '---\n',
        '...',
        '-',
        '?',
        '\t',
        '<<: ',
        '"a":',
        ',\n',
        '\\u00e9',
      ],
    )
    fc.assert(
      fc.property(fc.array(piece, { maxLength: 14 }), (pieces) => void expectSame(`k: ${pieces.join('')}\n`)),
      { numRuns: runs(400) },
    )
    fc.assert(
      fc.property(fc.array(piece, { maxLength: 14 }), (pieces) => void expectSame(`${pieces.join('')}\n`)),
      { numRuns: runs(400) },
    )
    const changed = fc.record({
      text: fc.constantFrom(...texts.filter((text) => text.length < 3000)),
      at: fc.nat(),
      cut: fc.nat(3),
      piece,
    })
    fc.assert(
      fc.property(changed, ({ text, at, cut, piece: more }) => {
        const offset = at % text.length
        expectSame(text.slice(0, offset) + more + text.slice(offset + cut))
      }),
      { numRuns: runs(200) },
    )
  })
})
