import { test } from 'vitest'
import { encryptedCases } from '../../../../real/objects/encrypted.js'
import { site, useSite } from './site.js'

useSite()

test.each(Object.entries(encryptedCases))('%s', (_name, run) => run(site))
