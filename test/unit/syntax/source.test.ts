import { describe, expect, it } from 'vitest'
import { formatDiagnostic } from '../../../runner/errors.js'
import { codeFrame, type Span, withholdValues } from '../../../runner/source.js'

function spanOf(text: string, marked: string, hidesValues: boolean): Span {
  const file = { path: 'vars.yaml', text }
  const start = text.indexOf(marked)
  return { file: hidesValues ? withholdValues(file) : file, start, end: start + marked.length }
}

describe('code frames', () => {
  it('show the lines around an error', () => {
    expect(codeFrame(spanOf('a: 1\nb: x\nc: 3\n', 'x', false))).toBe(
      '  1 | a: 1\n> 2 | b: x\n    |    ^\n  3 | c: 3',
    )
  })

  it.each([
    ['a: S3cret\nb: {{ lookup() }}\nc: S3cret', '{{ lookup() }}', '> 2 | b: …\n    |    ^'],
    ['hosts:\n  one: { pw: S3cret }', 'one', '> 2 |   one: …\n    |   ^^^'],
    ['- S3cret', 'S3', '> 1 | - …\n    |   ^'],
    ['key: |\nMIIS3cretQ==', 'MII', '> 2 | …\n    | ^'],
    [
      'one ansible_host=1.2.3.4 pw=S3cret wrong',
      'wrong',
      '> 1 | one ansible_host=…\n    |                  ^',
    ],
    ['[web:childern]', '[', '> 1 | [web:childern]\n    | ^'],
    ['"pw": "S3cret", "x": {', '"x"', '> 1 | "pw": …\n    |       ^'],
  ])('hide the values in %j', (text, marked, frame) => {
    expect(codeFrame(spanOf(text, marked, true))).toBe(frame)
  })

  it('hide values in YAML diagnostics', () => {
    const text = 'pin: 0123456'
    const diagnostic = {
      code: 'yaml-trap',
      message: '0123456 is read as octal, as 42798',
      hint: 'quote it: "0123456"',
    } as const
    const shown = (hidesValues: boolean) =>
      formatDiagnostic({ ...diagnostic, span: spanOf(text, '0123456', hidesValues) })
    expect(shown(false)).toContain('0123456 is read as octal, as 42798')
    expect(shown(true)).toBe(
      'vars.yaml:1:6: error: … is read as octal [yaml-trap]\n> 1 | pin: …\n    |      ^\n  hint: quote it: "…"',
    )
  })
})
