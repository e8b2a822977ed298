import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { replaceBetween, table } from '../../../scripts/bench/page.js'

const page = 'before\n<!-- a -->\nold\n<!-- /a -->\nbetween\n<!-- ab -->\n<!-- /ab -->\n'

describe('replaceBetween', () => {
  it('replaces only the text between the markers, and is idempotent', () => {
    const once = replaceBetween(page, 'a', '\nnew $&\n')
    expect(once).toBe(page.replace('old', () => 'new $&'))
    expect(replaceBetween(once, 'a', '\nnew $&\n')).toBe(once)
  })
  it('throws if the markers are missing', () =>
    expect(() => replaceBetween(page, 'b', 'new')).toThrow("no place 'b'"))

  const sections = ['mix', 'commands', 'second-run', 'scale', 'fleet']
  const places = sections.map((name) => ['docs/contributing/benchmarks.md', name] as const)
  const figures = ['second-run', 'mix'].map((name) => ['README.md', name] as const)
  it.each([...places, ...figures])('%s has markers for %s', (file, name) => {
    const text = readFileSync(new URL(`../../../${file}`, import.meta.url), 'utf8')
    expect(replaceBetween(text, name, 'measured')).toContain(`<!-- ${name} -->measured<!-- /${name} -->`)
  })
})

it('writes Markdown tables', () => {
  expect(table(['a', 'b'], [['1', '2']])).toBe('| a | b |\n| --- | --- |\n| 1 | 2 |')
})
