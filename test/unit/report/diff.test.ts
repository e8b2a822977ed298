import { expect, it } from 'vitest'
import { createPaint, unifiedDiff } from '../../../runner/report/format.js'

it('formats each of many similar differences, also when they repeat', () => {
  const differences = ['/a', '/b'].flatMap((subject) =>
    ['1', '2'].flatMap((before) => [...'abcdefghij'].map((after) => ({ subject, before, after }))),
  )
  for (const { subject, before, after } of [...differences, ...[...differences].reverse()]) {
    const lines = unifiedDiff({ subject, before: `${before}\n`, after: `${after}\n` }, createPaint(false))
    expect(lines.map((line) => line.trimEnd())).toEqual([
      `--- before: ${subject}`,
      `+++ after: ${subject}`,
      '@@ -1,1 +1,1 @@',
      `-${before}`,
      `+${after}`,
    ])
  }
})

it('colours a difference that was shown without colours before', () => {
  const difference = { subject: '/a', before: 'a\n', after: 'b\n' }
  expect(unifiedDiff(difference, createPaint(false)).at(-1)).toBe('+b')
  expect(unifiedDiff(difference, createPaint(true)).at(-1)).toBe('\u001b[32m+b\u001b[39m')
})
