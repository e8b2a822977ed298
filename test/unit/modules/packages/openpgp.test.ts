import { expect, test } from 'vitest'
import { readKeys } from '../../../../runner/modules/packages/lib/openpgp.js'
import { keyOne, keyTwo } from '../../../support/openpgp.js'

const fingerprints = (text: string) => readKeys(text, 'x').map(({ fingerprint }) => fingerprint)

test('computes the same fingerprints as gpg', () => {
  expect(fingerprints(keyOne.text)).toEqual([keyOne.fingerprint])
  expect(fingerprints(`about\n${keyOne.text}\nand\n${keyTwo.text}`)).toEqual([
    keyOne.fingerprint,
    keyTwo.fingerprint,
  ])
})

test('ignores armor headers and CRLF line endings', () => {
  const withHeaders = keyOne.text.replace('BLOCK-----\n', 'BLOCK-----\nVersion: rpm-4.18\nComment: a=b\n')
  expect(fingerprints(withHeaders.replaceAll('\n', '\r\n'))).toEqual([keyOne.fingerprint])
})

test.each([
  ['', 'x has no armored OpenPGP key'],
  ['<html>', 'x has no armored OpenPGP key'],
  [keyOne.text.slice(0, 300), 'x has no armored OpenPGP key'],
  [keyOne.text.replace(/^AQIe.*\n/m, ''), 'x has an incomplete OpenPGP key'],
])('rejects %j', (text, message) => {
  expect(() => readKeys(text, 'x')).toThrow(message)
})
