import { expect, test } from 'vitest'
import { withModule, withOptions } from '../../../../runner/modules/system/lib/modules-load.js'

test('treats - and _ in module names as equal, and keeps other lines', () => {
  expect(withModule([], 'br_netfilter', true)).toEqual(['br_netfilter'])
  const lines = ['# ours', 'br-netfilter', 'loop']
  expect(withModule(lines, 'br_netfilter', true)).toBe(lines)
  expect(withModule(lines, 'br_netfilter', false)).toEqual(['# ours', 'loop'])
  expect(withModule(lines, 'dummy', true)).toEqual([...lines, 'dummy'])
})

test('empties a file when its last entry is removed, but keeps one that only ever had comments', () => {
  expect(withModule(['# ours', 'loop'], 'loop', false)).toEqual([])
  expect(withModule(['# ours'], 'loop', false)).toEqual(['# ours'])
  expect(withOptions(['options loop max_loop=8'], 'loop', [])).toEqual([])
})

test('replaces the options line of a module', () => {
  const lines = ['blacklist x', 'options  my-mod a=1 b=2', 'options other c=3']
  expect(withOptions(lines, 'my_mod', ['a=1', 'b=2'])).toBe(lines)
  expect(withOptions(lines, 'my_mod', ['a=2'])).toEqual([
    'blacklist x',
    'options other c=3',
    'options my_mod a=2',
  ])
})
