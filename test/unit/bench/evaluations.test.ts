import { expect, it } from 'vitest'
import { benchCases, evaluate } from '../../../scripts/bench/language-kinds.js'

it.each(Object.entries(benchCases))('%s give the same results in Jinja and JavaScript', (_, compile) => {
  expect(compile('jinja').map(evaluate)).toEqual(compile('javascript').map(evaluate))
})
