import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { kubeHasTokenCa, kubeNodesFitBackup } from '../../../../roles/kube_backup/functions/members.js'

const dir = mkdtempSync(join(tmpdir(), 'tsplay-members-'))
afterAll(() => rmSync(dir, { recursive: true }))

it.each([
  ['all hosts are empty', null, true],
  ['the agent has its CA', 'own', true],
  ['the agent has another CA', 'other', false],
])('decides whether a backup fits an empty server if %s', (_, ca, fits) => {
  writeFileSync(
    join(dir, 'manifest.json'),
    JSON.stringify({ origin: { identity: { ca: 'own', related: [] } } }),
  )
  const hostvars = {
    s1: { kube_owner: { cluster: null } },
    a1: { kube_owner: { cluster: ca && { ca, related: [] } } },
  }
  expect(kubeNodesFitBackup(dir, ['s1', 'a1'], hostvars as never)).toBe(fits)
})

it('an agent belongs to a token with the hash of its CA, but not to one with a shared root', () => {
  writeFileSync(join(dir, 'token'), '\uFEFFK10abc::server:word\r\n')
  const identities = [['abc'], ['abd'], ['abc', 'file']].map((related) => ({ ca: 'ca', related }))
  expect([...identities, null].map((identity) => kubeHasTokenCa(join(dir, 'token'), identity))).toEqual([
    true,
    false,
    false,
    false,
  ])
})
