import { createPublicKey } from 'node:crypto'
import { describe, expect, it } from 'vitest'
import { continuesCa, withNewServiceKey } from '../../../../roles/lib/k3s/credentials/authority.js'
import { issue, type Pair } from '../../../lab/k3s/src/pki/issue.js'

const ca = (commonName: string, issuer?: Pair): Pair =>
  issue({ commonName, days: 30, isCa: true, ...(issuer && { ca: issuer }) })
const chain = (...all: Pair[]): string => all.map(({ cert }) => cert).join('')

describe('continuesCa', () => {
  const currentRoot = ca('present')
  const other = ca('other')
  const intermediate = ca('below', currentRoot)
  it.each([
    ['accepts a CA signed by the current root', chain(intermediate, currentRoot), currentRoot.cert, true],
    [
      'accepts an unchanged CA with its chain',
      chain(intermediate, currentRoot),
      chain(intermediate, currentRoot),
      true,
    ],
    ['rejects a CA signed by a different root', chain(ca('x', other), other), currentRoot.cert, false],
    ['rejects a single certificate, as k3s does', intermediate.cert, currentRoot.cert, false],
    [
      'rejects an unrelated root that is merely bundled with the current one',
      chain(other, currentRoot),
      currentRoot.cert,
      false,
    ],
    ['rejects an empty bundle', '', currentRoot.cert, false],
  ])('%s', (_, next, current, expected) => {
    expect(continuesCa({ next, present: current })).toBe(expected)
  })

  it('accepts a new root cross-signed by the current one, as the k3s script creates it', () => {
    // One key with two certificates: the self-signed new root, and the same root signed by the old one.
    const fresh = ca('new root')
    const crossSigned = issue({
      commonName: 'new root',
      days: 30,
      isCa: true,
      ca: currentRoot,
      key: fresh.key,
    })
    const leaf = ca('leaf', fresh)
    expect(
      continuesCa({ next: chain(leaf, fresh, crossSigned, currentRoot), present: currentRoot.cert }),
    ).toBe(true)
    expect(continuesCa({ next: chain(leaf, fresh, currentRoot), present: currentRoot.cert })).toBe(false)
  })
})

it('prepends a new service account key and keeps the existing ones', () => {
  const first = withNewServiceKey('')
  const second = withNewServiceKey(first)
  expect(second.endsWith(first)).toBe(true)
  expect(second.match(/BEGIN RSA PRIVATE KEY/g)).toHaveLength(2)
  expect(createPublicKey(second).equals(createPublicKey(first))).toBe(false)
})
