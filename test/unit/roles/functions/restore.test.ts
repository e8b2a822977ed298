import { describe, expect, it } from 'vitest'
import {
  k3sBackupProblem,
  k3sGivenToken,
  k3sPresentToken,
  k3sRestoreProblem,
  k3sRestoreReport,
  k3sRestoreToken,
  k3sTokenChanges,
} from '../../../../roles/k3s_restore/functions/restore.js'
import { k3sSnapshotServers } from '../../../../roles/k3s_restore/functions/snapshots.js'
import { vars } from './given.js'

it.each([
  [{ k3s_external_database: true }, /an external database/],
  [{}, /add one of/],
  [{ backup: 'b', snapshot: 'latest' }, /add one of/],
  [{ from: 's9' }, /must name different servers of the inventory \(s1, s2\)/],
])('explains why a restore cannot start: %j', (given, expected) => {
  const none = {
    k3s_external_database: false,
    backup: null,
    from: null,
    snapshot: null,
    k3s_servers: ['s1', 's2'],
  }
  expect(k3sRestoreProblem(vars({ ...none, ...given }))).toMatch(expected)
})

const identity = { ca: 'a', related: [] }
it.each([
  [{}, null],
  [
    { k3s_restore_manifest: { cluster: 'other' } },
    'the backup belongs to the cluster other, but this cluster is mine',
  ],
  [{ k3s_restore_manifest: { cluster: 'other' }, other_cluster: true }, null],
  [{ k3s_restore_manifest: { cluster: 'renamed', origin: { identity } } }, null],
  [{ k3s_backup_damaged: ['db.tar'] }, 'damaged or missing in the backup: db.tar'],
  [{ k3s_servers: ['a', 'b'] }, 'a backup of SQLite can only be restored to a cluster of one server'],
])('explains why a backup cannot be restored: %j', (given, expected) => {
  const good = {
    k3s_restore_manifest: { cluster: 'mine', datastore: 'sqlite' },
    k3s_restore_target: { identity },
    k3s_servers: ['a'],
    cluster_context: 'mine',
    k3s_backup_damaged: [],
  }
  expect(k3sBackupProblem(vars({ ...good, ...given }))).toEqual(expected && expect.stringContaining(expected))
})

describe('restore tokens', () => {
  it('prefers the given token over that of the backup or snapshot', () => {
    const hostvars = { s1: { k3s_snapshot_token: { text: 'K10a::server:x\n' } } }
    const given = { k3s_given_token: null, hostvars, k3s_restore_server: 's1' }
    expect(k3sRestoreToken(vars(given))).toBe('K10a::server:x')
    expect(k3sRestoreToken(vars({ ...given, k3s_given_token: 'K10b::server:y' }))).toBe('K10b::server:y')
    expect(k3sRestoreToken(vars({ ...given, hostvars: { s1: {} } }))).toBeNull()
  })

  it.each([
    ['K10b::server:y\n', 'K10a::server:x', 'K10b::server:y'],
    ['y', 'K10a::server:x', 'K10a::server:y'],
    ['y', null, 'K10::server:y'],
    [undefined, null, null],
  ])('expands the given token %j using the current token %j', (text, currentToken, expected) => {
    const hostvars = { s1: { k3s_snapshot_token_given: text === undefined ? undefined : { text } } }
    const given = { hostvars, k3s_restore_server: 's1', k3s_current_token: currentToken }
    expect(k3sGivenToken(vars(given))).toBe(expected)
  })

  it('uses the saved token as the current one when resuming', () => {
    const hostvars = {
      s1: { k3s_pre_restore_token_file: { text: 'old' }, k3s_current_token_file: { text: '' } },
      s2: { k3s_current_token_file: { text: 'new\n' } },
    }
    const given = { hostvars, k3s_restore_server: 's1', k3s_servers: ['s1', 's2'] }
    expect(k3sPresentToken(vars({ ...given, k3s_restore_resumes: true }))).toBe('old')
    expect(k3sPresentToken(vars({ ...given, k3s_restore_resumes: false }))).toBe('new')
  })

  it('replaces both tokens of an interrupted token change', () => {
    const hostvars = { s1: { k3s_previous_token_file: { text: 'K10a::server:old\n' } } }
    const tokens = { k3s_current_token: 'K10a::server:new', k3s_restore_token: 'K10a::server:backup' }
    expect(k3sTokenChanges(vars({ ...tokens, k3s_servers: ['s1'], hostvars }))).toEqual([
      ['new', 'backup'],
      ['old', 'backup'],
    ])
  })

  it('replaces the password and the CA hash only if they differ', () => {
    const changes = (currentToken: string | null, next: string | null) =>
      k3sTokenChanges(vars({ k3s_current_token: currentToken, k3s_restore_token: next, k3s_servers: [] }))
    expect(changes('K10a::server:x', 'K10b::server:y')).toEqual([
      ['x', 'y'],
      ['K10a', 'K10b'],
    ])
    expect(changes('K10a::server:x', 'K10a::server:y')).toEqual([['x', 'y']])
    expect(changes('K10a::server:x', 'K10a::server:x')).toEqual([])
    expect(changes(null, 'K10a::server:x')).toEqual([])
  })
})

it('includes only the servers that listed their snapshots', () => {
  const hostvars = { s1: { k3s_snapshot_files: { files: [1] } }, s2: {} }
  const given = { k3s_restore_servers: ['s1', 's2'], hostvars, k3s_snapshot_dir: '/d' }
  expect(k3sSnapshotServers(vars(given))).toEqual([{ host: 's1', directory: '/d', files: [1], state: '' }])
})

it('reports the remaining manual steps', () => {
  const given = {
    from: null,
    k3s_restore_time: 'T',
    k3s_stale_nodes: [],
    delete_stale: false,
    k3s_restore_token: 'K10a::server:x',
    k3s_token_given: true,
    token: 'x',
    k3s_server_data_dir: '/data',
    k3s_restore_server: 's1',
  }
  expect(k3sRestoreReport(vars(given))).toEqual(['the cluster is restored to its state at T'])
  expect(k3sRestoreReport(vars({ ...given, k3s_stale_nodes: ['old'], skips: true }))[1]).toMatch(
    /remove-node.*old.*skip.unreachable/,
  )
  const extraVars = { from: 's1', k3s_stale_nodes: ['old'], token: 'y' }
  expect(k3sRestoreReport(vars({ ...given, ...extraVars }))).toEqual([
    'the cluster is restored with the data of s1',
    expect.stringMatching(/^nodes without a host: old\. To delete them/),
    expect.stringMatching(/Set it in the inventory .* see \/data\/server\/token on s1$/),
  ])
})
