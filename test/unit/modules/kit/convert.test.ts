import { expect, it } from 'vitest'
import { z } from 'zod'
import { coerceAnsibleArgs } from '../../../../runner/modules/kit/convert.js'
import { bool, int, name, path, text, textList } from '../../../../runner/modules/kit/schema.js'

const schema = z.strictObject({
  text: text.optional(),
  name: name.optional(),
  list: textList.optional(),
  mode: z.enum(['on', 'off', 'auto']).optional(),
  int: int.optional(),
  bool: bool.optional(),
  map: z.record(z.string(), text).optional(),
  path: path.optional(),
})

it.each([
  [{ name: '' }, {}],
  [{ int: null, bool: '', path: '' }, {}],
  [{ text: '' }, { text: '' }],
  [{ text: true }, { text: 'True' }],
  [{ mode: true }, { mode: 'on' }],
  [{ mode: false }, { mode: 'off' }],
  [{ list: true }, { list: 'True' }],
  [{ list: ['a', null] }, { list: ['a'] }],
  [{ list: [['a'], ['b', 'c']] }, { list: ['a', 'b', 'c'] }],
  [{ int: ' 5 ' }, { int: '5' }],
  [{ map: 'a=1, b=x=y' }, { map: { a: '1', b: 'x=y' } }],
  [{ map: '{"a": 1}' }, { map: { a: 1 } }],
  [{ text: { a: 1 } }, { text: "{'a': 1}" }],
])('converts %j to %j', (given, expected) => {
  const args = coerceAnsibleArgs(schema, given)
  expect(args).toEqual(expected)
  expect(schema.safeParse(args).success).toBe(true)
})

it('leaves unconvertible values for the schema to reject', () => {
  expect(coerceAnsibleArgs(schema, { int: 'five', path: 'x', name: '' })).toEqual({ int: 'five', path: 'x' })
})
