import { expect, it } from 'vitest'
import { checkOption } from '../../../../runner/modules/control/validate-argument-spec.js'

const option = { type: 'list', elements: 'str', choices: ['a', 'b'] }

it('checks every element of a list against the choices', () => {
  expect(checkOption('x', option, [])).toEqual([])
  expect(checkOption('x', option, ['a', 'b'])).toEqual([])
  expect(checkOption('x', option, ['a', 'c'])).toEqual([`variable 'x' must be one of a, b, not "c"`])
})

it('accepts values that Ansible would convert, if `converts` is set', () => {
  const choice = { type: 'str', choices: ['all', 'False'] }
  expect(checkOption('x', { ...choice, converts: true }, false)).toEqual([])
  expect(checkOption('x', { ...choice, converts: true }, true)).toHaveLength(1)
  expect(checkOption('x', choice, false)).toHaveLength(1)
  const nested = { type: 'dict', options: { list: { type: 'list', converts: true } }, converts: true }
  expect(checkOption('x', nested, { list: '' })).toEqual([])
})
