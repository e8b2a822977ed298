import { expect, it } from 'vitest'
import { k3sStartsEarly } from '../../../../roles/k3s_cluster/functions/cluster.js'
import { k3sRotationProblem } from '../../../../roles/k3s_credentials/functions/token.js'
import type { KnownNode } from '../../../../roles/lib/cluster/cluster-view.js'
import { membersProblem } from '../../../../roles/lib/k3s/node-list.js'
import { databaseCopies, withRelease } from '../../../../roles/lib/k3s/restore/saved-data.js'
import { vars } from '../functions/given.js'

it.each([
  ['Error from server (Forbidden): forbidden', false, true, true],
  ['Error from server (InternalError): etcd not started', true, false, true],
  ['', true, false, true],
  ['Error from server (Forbidden): forbidden', true, false, false],
  ['Error from server (BadRequest): etcd datastore disabled', false, true, false],
  ['Error from server (NotFound)', false, false, false],
])(
  'etcd members are unknown after %j (etcd nodes: %s, agentless: %s): %s',
  (info, etcd, agentless, unknown) => {
    expect(membersProblem(info, [{ etcd } as KnownNode], agentless) !== undefined).toBe(unknown)
  },
)

const refused = { rc: 1, stderr: 'see server log for details: not authorized' }

it.each([
  [refused, { rc: 0 }, null],
  [{ rc: 0 }, refused, 'still accepts the old token'],
  [refused, refused, 'refuses the new token'],
  [{ rc: 1, stderr: 'connection refused' }, { rc: 0 }, expect.stringContaining('may still be valid')],
])('verifies a token rotation from the responses %j and %j', (old, next, problem) => {
  expect(k3sRotationProblem(vars({ k3s_token_test_results: { results: [old, next] } }))).toEqual(problem)
})

it('starts nodes together only if all servers are known to be new', () => {
  const facts = { init: 'systemd', k3s: { role: null } }
  const servers = ['s1', 's2']
  const given = {
    inventory_hostname: 's2',
    facts,
    k3s_nodes: servers,
    k3s_servers: servers,
    k3s_api_servers: servers,
  }
  const startsEarlyWith = (firstServerFacts: object | null) =>
    k3sStartsEarly(
      vars({
        ...given,
        hostvars: { s1: { kube_own_facts: firstServerFacts }, s2: { kube_own_facts: facts } },
      }),
    )
  expect([facts, { ...facts, k3s: { role: 'server' } }, null].map(startsEarlyWith)).toEqual([
    true,
    false,
    false,
  ])
})

it('determines the release of data saved before an upgrade', () => {
  const names = [
    'token-v1.33.9+k3s1',
    'token-v1.33.10+k3s1',
    'token-v1.34.2+k3s1',
    'db-v1.32.1+k3s1',
    'db-v1.33.9+k3s1.new',
  ]
  const files = names.map((name) => ({ path: `/data/server/tsplay/${name}`, size: 1, mtime: 1 }))
  const releaseOf = (name: string) =>
    withRelease({ name, host: 's1', path: '', bytes: 1, time: 1 }, files).release
  expect(releaseOf('before-v1.34.2-k3s1-s1-1700000000')).toBe('v1.33.10+k3s1')
  expect(releaseOf('etcd-snapshot-s1-1700000000')).toBeUndefined()
  expect(databaseCopies('s1', files).map(({ release }) => release)).toEqual(['v1.32.1+k3s1'])
})
