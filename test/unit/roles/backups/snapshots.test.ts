import { describe, expect, it } from 'vitest'
import {
  chooseSnapshot,
  interruptedSnapshot,
  ownSnapshots,
  snapshotsInS3,
  snapshotsOnDisk,
  tokenFileAt,
} from '../../../../roles/lib/k3s/restore/snapshots.js'

const file = (path: string, mtime = 1_700_000_000) => ({ path, size: 5, mtime })
const disk = (host: string, ...names: string[]) =>
  snapshotsOnDisk(
    host,
    '/snap',
    names.map((name) => file(`/snap/${name}`)),
  )

describe('snapshots', () => {
  it('are listed from their directory, with the time parsed from their names', () => {
    const files = [
      file('/snap/etcd-snapshot-s1-1790000000'),
      file('/snap/mine', 7),
      file('/snap/.hidden'),
      file('/token'),
    ]
    expect(snapshotsOnDisk('s1', '/snap', files).map(({ name, time }) => [name, time])).toEqual([
      ['etcd-snapshot-s1-1790000000', 1_790_000_000],
      ['mine', 7],
    ])
  })

  it('of other clusters in a shared place are left out', () => {
    const own = ['etcd-snapshot-s1-1790000000.zip', 'before-v1.35.0-k3s1-s1-1790000000', 'mine-s1-1790000000']
    const others = ['etcd-snapshot-test-s1-1790000900', 'on-demand-s10-1790000900', 'unknown']
    const local = snapshotsOnDisk('s1', '/k3s/server/db/snapshots', [file('/k3s/server/db/snapshots/copied')])
    const found = ownSnapshots([...disk('s1', ...own, ...others), ...local], ['s1'])
    expect(found.map(({ name }) => name)).toEqual([...own, 'copied'])
  })

  it('in S3 are read from the k3s listing, excluding incomplete ones', () => {
    const listed = (snapshotName: string, location: string, readyToUse = true) => ({
      spec: { snapshotName, location, nodeName: 's3' },
      status: { creationTime: '2026-12-18T05:00:00Z', size: '2048', readyToUse },
    })
    const items = [
      listed('a-1790000000.zip', 's3://bucket/folder/a-1790000000.zip'),
      listed('local', 'file:///snap/local'),
      listed('broken', 's3://bucket/broken', false),
      listed('named', 's3://bucket/named'),
    ]
    expect(snapshotsInS3(JSON.stringify({ kind: 'List', items }))).toEqual([
      {
        name: 'a-1790000000.zip',
        host: null,
        path: 'a-1790000000.zip',
        bytes: 2048,
        time: 1_790_000_000,
      },
      { name: 'named', host: null, path: 'named', bytes: 2048, time: Date.UTC(2026, 11, 18, 5) / 1000 },
    ])
    expect([snapshotsInS3(''), snapshotsInS3('{"items":null}')]).toEqual([[], []])
  })

  it('are selected by name, where "latest" means the newest on the first server with snapshots', () => {
    const all = [
      ...disk('s1', 'x-s1-1790000000', 'x-s1-1790043200'),
      ...disk('s2', 'x-s2-1790043202'),
      ...disk('s3', 'x-s3-1790000001'),
    ]
    expect(chooseSnapshot(all, 'latest')?.name).toBe('x-s1-1790043200')
    expect(chooseSnapshot(all.slice(2), 'latest')?.host).toBe('s2')
    expect(chooseSnapshot(all, 'x-s3-1790000001')?.host).toBe('s3')
    expect([chooseSnapshot(all, 'y'), chooseSnapshot([], 'latest')]).toEqual([undefined, undefined])
  })

  it('of an interrupted restore are reused for up to one day', () => {
    const states = ['', '2026-12-18T05:00:00Z reset 100', 'snapshot-x-s1-1790000000 reset 1000']
    expect(interruptedSnapshot(states, 2000)).toBe('x-s1-1790000000')
    expect(interruptedSnapshot(states, 90_000)).toBeUndefined()
    expect(interruptedSnapshot(states.slice(0, 2), 2000)).toBeUndefined()
  })
})

describe('the token of a snapshot', () => {
  const files = ['token', 'token-until-2026-02-01T000000Z', 'token-until-2026-03-01T000000Z'].map((name) =>
    file(`/server/${name}`),
  )
  const epochSeconds = (month: number, day = 15) => Date.UTC(2026, month - 1, day) / 1000

  it('is the one that was valid when the snapshot was taken', () => {
    expect([1, 2, 3].map((month) => tokenFileAt(epochSeconds(month), files))).toEqual([
      '/server/token-until-2026-02-01T000000Z',
      '/server/token-until-2026-03-01T000000Z',
      '/server/token',
    ])
  })

  it('depends on the snapshot time while a token rotation is in progress', () => {
    const changing = [
      ...files,
      file('/server/.tsplay-token-before', epochSeconds(4)),
      file('/server/.tsplay-token-next', epochSeconds(4)),
    ]
    expect([tokenFileAt(epochSeconds(4, 1), changing), tokenFileAt(epochSeconds(4, 20), changing)]).toEqual([
      '/server/.tsplay-token-before',
      '/server/.tsplay-token-next',
    ])
  })
})
