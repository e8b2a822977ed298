import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import {
  certificateProblem,
  parseCertificate,
  plainKey,
} from '../../../../../runner/transport/ssh/keys/certificate.js'
import { needsTools, pathOf } from '../../../../support/tools.js'

const folder = mkdtempSync(join(tmpdir(), 'tsplay-cert-'))
const keygen = (...args: string[]): void => {
  const { status, stderr } = spawnSync('ssh-keygen', ['-q', ...args], { encoding: 'utf8', cwd: folder })
  if (status !== 0) throw new Error(stderr)
}
const blobOf = (file: string): Buffer =>
  Buffer.from(readFileSync(join(folder, file), 'utf8').split(' ')[1]!, 'base64')

/** Signs the host key with the test CA, passing these extra arguments to ssh-keygen. */
function certificate(...signing: string[]): Buffer {
  keygen('-s', 'ca', '-h', '-I', 'id', ...signing, 'host.pub')
  return blobOf('host-cert.pub')
}

const noon = Date.parse('2026-06-01T12:00:00Z')
const problem = (blob: Buffer, host = 'node1.example', now = noon): string | undefined =>
  certificateProblem(parseCertificate(blob)!, host, now)

needsTools('ssh-keygen')
beforeAll(() => {
  if (!pathOf('ssh-keygen')) return
  keygen('-t', 'ed25519', '-N', '', '-f', 'host')
  keygen('-t', 'ed25519', '-N', '', '-f', 'ca')
  keygen('-t', 'rsa', '-b', '2048', '-N', '', '-f', 'rsa')
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

describe('host certificates', () => {
  it('contain the plain key, and are valid only for their principals', () => {
    const blob = certificate('-n', 'node1.example,*.lab')
    expect(plainKey(blob).equals(blobOf('host.pub'))).toBe(true)
    expect(problem(blob)).toBeUndefined()
    expect(problem(blob, 'a.lab')).toBeUndefined()
    expect(problem(blob, 'node2.example')).toBe('it is for node1.example, *.lab, not for node2.example')
    expect(problem(certificate(), 'anything')).toBeUndefined()
  })

  it('are valid only within their validity period', () => {
    const blob = certificate('-V', '20260601000000Z:20260602000000Z')
    expect(problem(blob)).toBeUndefined()
    expect(problem(blob, 'x', noon - 86_400_000)).toBe('it is only valid from 2026-06-01T00:00:00.000Z')
    expect(problem(blob, 'x', noon + 86_400_000)).toBe('it expired on 2026-06-02T00:00:00.000Z')
  })

  it.each([
    ['ed25519', []],
    ['ecdsa', ['-b', '256']],
    ['ecdsa', ['-b', '384']],
    ['ecdsa', ['-b', '521']],
    ['rsa', []],
  ])('are verified with a CA key of type %s %j, and rejected if tampered with', (type, more) => {
    if (type !== 'rsa') keygen('-t', type, ...more, '-N', '', '-f', `${type}${more.join('')}`)
    keygen('-s', `${type}${more.join('')}`, '-h', '-I', 'id', 'host.pub')
    const blob = blobOf('host-cert.pub')
    expect(problem(blob)).toBeUndefined()
    for (const at of [60, blob.length - 5]) {
      const forged = Buffer.from(blob)
      forged[at]! ^= 1
      expect(problem(forged)).toBe('its signature is wrong')
    }
  })

  it('are rejected if they are user certificates or signed with SHA-1', () => {
    keygen('-s', 'ca', '-I', 'id', '-n', 'root', 'host.pub')
    expect(problem(blobOf('host-cert.pub'))).toBe('it is for a user, not for a host')
    keygen('-s', 'rsa', '-t', 'ssh-rsa', '-h', '-I', 'id', 'host.pub')
    expect(problem(blobOf('host-cert.pub'))).toBe('its signature is wrong')
  })

  it('do not parse if they are truncated or have trailing bytes', () => {
    const blob = certificate()
    for (let length = 0; length < blob.length; length += 7)
      expect(parseCertificate(blob.subarray(0, length))).toBeUndefined()
    expect(parseCertificate(Buffer.concat([blob, Buffer.alloc(1)]))).toBeUndefined()
    expect(plainKey(blob.subarray(0, 90)).length).toBe(90)
  })
})
