import { test } from 'vitest'
import { encryptedCases, migrateCiphertext } from '../../../../real/objects/encrypted.js'
import { applyFormer, site, useSite } from './site.js'

useSite()

test.each(Object.entries(encryptedCases))('%s', (_name, run) => run(site))

test('the ciphertext of 0.7.0 is replaced, and the plan says so', () =>
  migrateCiphertext(site, applyFormer('acbcdf00')))
