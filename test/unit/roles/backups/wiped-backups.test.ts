import { expect, it } from 'vitest'
import { readMount } from '../../../../roles/lib/backup/disks.js'
import { snapshotSettingProblems } from '../../../../roles/lib/backup/snapshot-settings.js'
import {
  backupFates,
  backupNotices,
  type Entry,
  k3sBackupSource,
  kubeadmBackupSource,
} from '../../../../roles/lib/backup/wipe.js'
import { standingConsent } from '../../../../roles/lib/inventory/consent.js'

const cluster = { ca: 'own', related: ['former'] }
const mountsWith = (...lines: string[]) => ['sda / ext4', ...lines].map(readMount)
const entry = (given: Pick<Entry, 'kind' | 'path'> & Partial<Entry>): Entry => ({
  ...{ modified: 0, isMarked: false, manifest: '' },
  ...given,
})
const writtenBy = (server: string, ca: string) =>
  JSON.stringify({ server, origin: { identity: { ca, related: [] } } })

it.each<[string, Partial<Entry>, string[]]>([
  ['delete', {}, []],
  ['delete', { manifest: writtenBy('s1', 'former') }, ['sdb /var xfs', 'nas:/ /var/my nfs4']],
  ['keep', { isMarked: false }, []],
  ['keep', { manifest: writtenBy('s2', 'own') }, []],
  ['keep', { manifest: writtenBy('s1', 'other') }, []],
  ['keep', { manifest: '{' }, []],
  ['keep', {}, ['sdb /var/my\\040backups ext4']],
  ['keep', {}, ['nas:/ /var nfs4']],
])('the wipe of a kubeadm server must %s a backup with %j and the mounts %j', (fate, given, mounts) => {
  const path = '/var/my backups/2026-01-01T030000Z'
  const entries = [
    entry({ kind: 'kubeadm', path, isMarked: true, manifest: writtenBy('s1', 'own'), ...given }),
  ]
  const source = kubeadmBackupSource('s1', cluster, '/var/my backups')
  expect(backupFates(source, { entries, wiped: [], mounts: mountsWith(...mounts) })).toMatchObject([{ fate }])
})

const scheduled = '/k3s/server/db/snapshots/etcd-snapshot-s1-1790000000'

it.each<[string, string, object, string[]]>([
  ['delete', scheduled, {}, ['sdb /k3s/server/db ext4']],
  ['delete', '/k3s/server/db/snapshots/before-v1.35.0-k3s1-s1-1790000000', { 'etcd-s3': true }, []],
  ['delete', '/k3s/server/tsplay/db-v1.34.1+k3s1', {}, []],
  ['move', scheduled, { 'etcd-snapshot-retention': 30 }, []],
  ['move', scheduled, { 'etcd-s3': true }, []],
  ['move', '/k3s/server/db/snapshots/on-demand-s1-1790000000', {}, []],
  ['move', '/k3s/server/tsplay/scheduled-1790000000-v1.34.1+k3s1', {}, []],
  ['keep', scheduled, {}, ['nas:/ /k3s/server/db/snapshots nfs4']],
  ['keep', '/srv/linked/etcd-snapshot-s1-1790000000', {}, []],
])('the wipe of a k3s server must %s %s, with %j and the mounts %j', (fate, path, settings, mounts) => {
  const source = k3sBackupSource('s1', { data_dir: '/k3s', settings, cluster } as never)
  const entries = [entry({ kind: path.includes('/tsplay/') ? 'sqlite' : 'snapshots', path })]
  const found = backupFates(source, { entries, wiped: source.wiped, mounts: mountsWith(...mounts) })
  expect(found).toMatchObject([{ fate }])
  const { warning, advice } = backupNotices('s1', found)
  expect(fate === 'delete' ? [warning, advice] : [advice, warning]).toEqual([
    expect.stringContaining(path.replace(/.*\//, '')),
    undefined,
  ])
})

it.each([
  [{ 'etcd-s3': true }, 'etcd', 0],
  [{ 'etcd-s3': 'true' }, 'sqlite', 1],
  [{ 'etcd-s3': true }, 'external', 1],
  [{ 'etcd-snapshot-dir': '/mnt/nas' }, 'sqlite', 1],
  [{ 'etcd-s3-bucket': 'b' }, 'etcd', 1],
  [{ 'etcd-s3-bucket': 'b', 'etcd-s3': false }, 'etcd', 0],
  [{ 'etcd-s3-bucket': 'b', 'etcd-s3': false }, 'sqlite', 0],
] as const)('%j with %s has %i settings without an effect', (settings, datastore, count) => {
  expect(snapshotSettingProblems(settings, datastore)).toHaveLength(count)
})

it('lost servers are named on the command line, and not in the inventory', () => {
  const isRefused = (value: unknown) => standingConsent('lost', value) !== undefined
  expect([['s1', 's2'], 's1', []].map(isRefused)).toEqual([true, true, false])
})
