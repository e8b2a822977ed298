import { expect, it } from 'vitest'
import { matchesGlob } from '../../runner/glob.js'

it.each([
  ['[!a]*.conf', 'b.conf', 'a.conf'],
  ['[^a]', '^', 'b'],
  ['[]a]', ']', 'b'],
  ['[!]]', 'a', ']'],
  ['[!]', '[!]', 'a'],
  ['[]', '[]', ''],
  ['a[', 'a[', 'a'],
  ['[9-0x]', 'x', '5'],
  ['[a-]', '-', 'b'],
  ['\\d.?', '\\d.😀', '1.x'],
])('%s matches %s but not %s', (pattern, matching, nonMatching) => {
  expect([matchesGlob(pattern, matching), matchesGlob(pattern, nonMatching)]).toEqual([true, false])
})
