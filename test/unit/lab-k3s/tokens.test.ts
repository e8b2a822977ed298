import { createHash, X509Certificate } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { authorization, checkCaHash, formatToken, hashCa, parseToken } from '../../lab/k3s/src/core/tokens.js'
import { seal, unseal } from '../../lab/k3s/src/operations/bootstrap.js'
import { issue } from '../../lab/k3s/src/pki/issue.js'

const ca = issue({ commonName: 'ca', days: 10 })

describe('tokens', () => {
  it('parses the short form', () => {
    expect(parseToken('secret')).toEqual({ caHash: '', username: '', password: 'secret' })
  })

  it('formats and parses the secure form', () => {
    const text = formatToken(ca.cert, 'server', 'se:cret')
    expect(text).toMatch(/^K10[0-9a-f]{64}::server:se:cret$/)
    expect(parseToken(text)).toEqual({ caHash: hashCa(ca.cert), username: 'server', password: 'se:cret' })
  })

  it('parses bootstrap tokens with and without a CA hash', () => {
    expect(parseToken('abcdef.0123456789abcdef').bootstrap).toBe('abcdef.0123456789abcdef')
    expect(parseToken(`K10${'a'.repeat(64)}::abcdef.0123456789abcdef`)).toMatchObject({
      caHash: 'a'.repeat(64),
    })
  })

  it.each([
    ['', 'token must not be empty'],
    ['K10abc::server:x', 'invalid token CA hash length'],
    ['K10server', 'invalid token format'],
  ])('rejects %j', (text, message) => {
    expect(() => parseToken(text)).toThrow(message)
  })

  it('accepts only the CA that matches the hash', () => {
    const token = parseToken(formatToken(ca.cert, 'node', 'x'))
    expect(() => checkCaHash(token, ca.cert)).not.toThrow()
    const other = issue({ commonName: 'other', days: 10 })
    expect(() => checkCaHash(token, other.cert)).toThrow(
      'token CA hash does not match the Cluster CA certificate hash',
    )
  })

  // The expected values match hashCA of pkg/clientaccess for the same certificates.
  describe('the hash of a CA bundle from rotate-default-ca-certs.sh', () => {
    const old = issue({ commonName: 'old-root', days: 9 })
    const root = issue({ commonName: 'new-root', days: 9 })
    const cross = issue({ commonName: 'new-root', days: 9, ca: old, isCa: true, key: root.key })
    const next = issue({ commonName: 'new-ca', days: 9, ca: root, isCa: true })
    const derHash = (pair: { cert: string }): string =>
      createHash('sha256').update(new X509Certificate(pair.cert).raw).digest('hex')
    const text = (...pairs: { cert: string }[]): string => pairs.map(({ cert }) => cert).join('')

    it('uses the root that signed the first certificate, at any position', () => {
      expect(hashCa(text(next, root, cross, old))).toBe(derHash(root))
      expect(hashCa(text(next, old, cross, root))).toBe(derHash(root))
    })

    it('uses the old root if the new one is only cross-signed', () => {
      expect(hashCa(text(next, cross, old))).toBe(derHash(old))
    })

    it('uses the PEM text if the first certificate does not chain to a root', () => {
      const pem = text(root, cross, old)
      expect(hashCa(pem)).toBe(createHash('sha256').update(pem).digest('hex'))
    })
  })

  it('sends the role as the user name in basic authentication', () => {
    const header = authorization(parseToken('pw'), 'node')
    expect(Buffer.from(header.slice(6), 'base64').toString()).toBe('node:pw')
  })
})

describe('certificates', () => {
  it('are signed by their CA and carry names and addresses', () => {
    const leaf = new X509Certificate(
      issue({
        commonName: 'leaf',
        organizations: ['system:masters'],
        ca,
        hosts: ['10.0.0.1', 'fd00::1', 'a.b'],
        days: 1,
      }).cert,
    )
    expect(leaf.verify(new X509Certificate(ca.cert).publicKey)).toBe(true)
    expect(leaf.issuer).toBe('CN=ca')
    expect(leaf.subject).toBe('O=system:masters\nCN=leaf')
    expect(leaf.checkIP('10.0.0.1')).toBe('10.0.0.1')
    expect(leaf.checkIP('fd00::1')).toBeDefined()
    expect(leaf.checkHost('a.b')).toBe('a.b')
    expect(new X509Certificate(ca.cert).ca).toBe(true)
    expect(leaf.ca).toBe(false)
  })
})

describe('bootstrap data', () => {
  it('can be decrypted only with the same token', () => {
    const files = { a: { time: 1, content: 'b' } }
    const sealed = seal(files, 'right')
    expect(unseal(sealed, 'right')).toEqual(files)
    expect(() => unseal(sealed, 'wrong')).toThrow(
      'bootstrap data already found and encrypted with different token',
    )
  })
})
