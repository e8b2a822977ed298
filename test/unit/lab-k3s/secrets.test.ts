import { describe, expect, it } from 'vitest'
import { openSecret, type Provider, sealSecret } from '../../lab/k3s/src/api/secretCipher.js'
import { formatStatus } from '../../lab/k3s/src/commands/encrypt.js'
import { canEnableLater } from '../../lab/k3s/src/operations/encryption.js'
import { newKey } from '../../lab/k3s/src/operations/encryptionFile.js'

const secret = { kind: 'Secret', data: { password: 'x' } }
const aescbc = (): Provider[] => [{ aescbc: { keys: [newKey('aescbckey')] } }, { identity: {} }]

describe('a Secret in the datastore', () => {
  it('cannot be decrypted with another key of the same name', () => {
    const [one, other] = [aescbc(), aescbc()]
    const stored = sealSecret(secret, one)
    expect(stored).toMatch(/^k8s:enc:aescbc:v1:aescbckey:/)
    expect(openSecret(stored, one)).toEqual(secret)
    expect(() => openSecret(stored, other)).toThrow('invalid padding on input')
    expect(() => openSecret(stored, [{ identity: {} }])).toThrow(
      'identity transformer tried to read encrypted data',
    )
  })

  it('is readable with any keys if it is unencrypted', () => {
    expect(openSecret(sealSecret(secret, [{ identity: {} }]), aescbc())).toEqual(secret)
  })

  it('can be encrypted with secretbox', () => {
    const providers = [{ secretbox: { keys: [newKey('secretboxkey')] } }, ...aescbc()]
    expect(openSecret(sealSecret(secret, providers), providers)).toEqual(secret)
  })
})

it.each([
  ['v1.33.6+k3s1', false],
  ['v1.33.7+k3s3', true],
  ['v1.34.2+k3s1', false],
  ['v1.34.3+k3s1', false],
  ['v1.34.3+k3s3', true],
  ['v1.35.0+k3s1', false],
  ['v1.35.1+k3s1', true],
  ['v1.36.0+k3s1', true],
])('%s can enable encryption on a running cluster: %s', (release, expected) => {
  expect(canEnableLater(release)).toBe(expected)
})

it('prints the status in the format of k3s', () => {
  expect(formatStatus({ stage: '', activekey: '' })).toBe(
    'Encryption Status: Disabled, no configuration file found\n',
  )
  const status = {
    stage: 'start',
    activekey: 'AES-CBC aescbckey',
    enable: true,
    hashmatch: true,
    inactivekeys: ['XSalsa20-POLY1305 secretboxkey'],
  }
  expect(formatStatus(status)).toBe(`Encryption Status: Enabled
Current Rotation Stage: start
Server Encryption Hashes: All hashes match

Active  Key Type           Name
------  --------           ----
 *      AES-CBC            aescbckey
        XSalsa20-POLY1305  secretboxkey

`)
})
