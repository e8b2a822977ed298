import { describe, expect, it } from 'vitest'
import { k3sSnapshotsInS3 } from '../../../../roles/k3s_restore/functions/snapshots.js'
import { k3sSnapshotsModule } from '../../../../roles/k3s_restore/library/k3s_snapshots.js'

const server = '/var/lib/rancher/k3s/server'
const created = 1_790_000_000
const named = (node: string, hours: number) => `etcd-snapshot-${node}-${created + hours * 3600}`
const inBucket = (...names: string[]) =>
  k3sSnapshotsInS3({ objects: names.map((name) => ({ name, bytes: 1, written: 2e9 })) }, undefined, null)
const deadBucket = k3sSnapshotsInS3({ objects: null, problem: 'it is down' }, undefined, null)

/** Returns the chosen snapshot and the number of warnings, or the code of the refusal. */
async function choose({ local = [] as string[], isEmpty = false, ...given }) {
  const paths = [...local.map((name) => `db/snapshots/${name}`), ...(isEmpty ? [] : ['cred/ipsec.psk'])]
  const files = paths.map((path) => ({ path: `${server}/${path}`, size: 1, mtime: created }))
  const servers = [{ host: 's1', directory: `${server}/db/snapshots`, files }]
  const args = k3sSnapshotsModule.args.parse({ servers, nodes: ['s1'], choose: 'latest', ...given })
  try {
    const { fields, warnings } = await k3sSnapshotsModule.run(args, undefined as never)
    return [(fields!.chosen as { name: string } | undefined)?.name, warnings?.length]
  } catch (error) {
    return (error as { problems: { code: string }[] }).problems[0]!.code
  }
}

describe('latest', () => {
  const [before, after] = [named('s1', -1), named('s1', 1)]

  it.each([
    ['takes the newest of this cluster', { s3: inBucket(after, named('s1', 2)) }, [named('s1', 2), 0]],
    ['ignores other files in the folder', { s3: inBucket(after, 'notes.txt') }, [after, 0]],
    ['names a newer one of other nodes', { s3: inBucket(after, named('x', 2)) }, [after, 1]],
    ['names one of an earlier cluster', { s3: inBucket(before, after) }, [after, 1]],
    ['refuses those of other nodes', { s3: inBucket(named('x', 2)) }, 'other-cluster-backup'],
    [
      'refuses those of an earlier cluster with the same nodes',
      { s3: inBucket(before) },
      'other-cluster-backup',
    ],
    [
      'with a token, skips those of the new cluster',
      { s3: inBucket(before, after), local: [after], new_machines: true },
      [before, 1],
    ],
    [
      'on empty servers, prefers their names',
      { s3: inBucket(before, named('x', -2)), isEmpty: true, new_machines: true },
      [before, 0],
    ],
    [
      'on empty servers, warns of other names',
      { s3: inBucket(named('x', -1)), isEmpty: true, new_machines: true },
      [named('x', -1), 1],
    ],
  ])('%s', async (_, given, expected) => expect(await choose(given)).toEqual(expected))
})

describe('a bucket that cannot be listed', () => {
  const name = named('s1', 1)
  const unreadSecret = k3sSnapshotsInS3({ objects: null, problem: 'no keys' }, undefined, 's3')

  it.each([
    ['blocks no local snapshot', { local: [name] }, [name, 1]],
    ['blocks no local list', { local: [name], choose: undefined }, [undefined, 1]],
    ['is not an empty list', { choose: undefined }, 'bucket'],
    ['has no latest snapshot', {}, 'bucket'],
    ['may still have a named one', { choose: name }, [name, 1]],
    ['has none if its settings are in an unreadable Secret', { choose: name, s3: unreadSecret }, 'bucket'],
  ])('%s', async (_, given, expected) => expect(await choose({ s3: deadBucket, ...given })).toEqual(expected))
})
