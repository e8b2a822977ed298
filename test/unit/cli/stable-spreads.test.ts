import { runInThisContext } from 'node:vm'
import { expect, it } from 'vitest'
import { stableSpreads } from '../../../scripts/bundle/stable-spreads.js'

it('rewrites nested spreads, and keeps values and the order of keys', () => {
  const source = '({...{...{b:1},a:2},b:3,c:{...{d:4},...undefined}})'
  const rewritten = stableSpreads(source)
  expect(rewritten).toBe('({...null,...{...null,...{b:1},a:2},b:3,c:{...null,...{d:4},...undefined}})')
  expect(JSON.stringify(runInThisContext(rewritten))).toBe('{"b":3,"a":2,"c":{"d":4}}')
})

it.each([
  'x = {...a}',
  'x = {b, ...a}',
  'x = [...a, b]',
  '({...rest} = a)',
  'x = "{...a, b}" + `{...a, b}` + /{...a, b}/',
])('leaves %s as it is', (source) => expect(stableSpreads(source)).toBe(source))
