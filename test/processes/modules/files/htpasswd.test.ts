import { expect, test } from 'vitest'
import { isHashOf, schemes } from '../../../../runner/modules/files/edit/htpasswd.js'

// Made with `openssl passwd -salt abcdefgh` and each of -apr1, -1, -5 and -6.
test.each([
  ['$apr1$abcdefgh$S49PE1aAU3N07Ps2Q8xZ40'],
  ['$1$abcdefgh$hs/0RbZsJxOB7zZl8G0uZ0'],
  ['$5$abcdefgh$i/PQ59gQ/bFLNnbs87XXFPP9toh4Wdx4Q.tPtTELFc1'],
  ['$6$abcdefgh$5hT/eaaPxktdAMxlpLN91ZODy9P7dgZhvXavYs8I4U2nt7eRTQu6oDDtDFQu34gLorL4vJR2t0KG.Vetey7bP1'],
  ['{SHA}nU4eI71bcnBGqeO0t9tXvY1u5oQ='],
])('verifies a password against %s', (hash) => {
  const password = hash.startsWith('{SHA}') ? 'pass' : "it's"
  expect(isHashOf(hash, password)).toBe(true)
  expect(isHashOf(hash, 'other')).toBe(false)
})

test.each(Object.keys(schemes) as (keyof typeof schemes)[])(
  '%s: a generated hash matches only its password',
  (scheme) => {
    const hash = schemes[scheme]('é"x')
    expect(isHashOf(hash, 'é"x')).toBe(true)
    expect(isHashOf(hash, 'é"y')).toBe(false)
  },
)
