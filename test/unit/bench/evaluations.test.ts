import { expect, it } from 'vitest'
import { evaluate, kinds } from '../../../scripts/bench/language-kinds.js'

it.each(Object.entries(kinds))('%s give the same results in Jinja and JavaScript', (_, compile) => {
  expect(compile('jinja').map(evaluate)).toEqual(compile('javascript').map(evaluate))
})
