import { expect, it } from 'vitest'
import { parseYamlStream } from '../../../runner/syntax/yaml-stream.js'

const aliases = Array.from({ length: 8 }, (_, at) => `a${at + 1}: &a${at + 1} [${`*a${at},`.repeat(9)}]`)

it.each([
  ['15000000 tokens', () => `a: [${'1,'.repeat(8_000_000)}]`],
  ['100 levels', () => `a: ${'['.repeat(101)}${']'.repeat(101)}`],
  ['1000000 values', () => `a0: &a0 1\n${aliases.join('\n')}`],
  ['CR alone', () => '# comment\ra: 1\rb: 2\rc: 3'],
])('refuses a large manifest: %s', { timeout: 180_000 }, (limit, text) => {
  expect(() => parseYamlStream('a.yaml', `#${' '.repeat(40_000)}\n${text()}`, String)).toThrow(limit)
})
