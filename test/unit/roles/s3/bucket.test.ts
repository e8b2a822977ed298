import { expect, it } from 'vitest'
import { k3sBucketSecretName, k3sBucketSettings } from '../../../../roles/k3s_cluster/functions/s3.js'
import { k3sUploadFailure } from '../../../../roles/k3s_cluster/functions/uploads.js'
import { parseListing } from '../../../../roles/lib/k3s/s3/answers.js'
import { bucketOf, listingUrl } from '../../../../roles/lib/k3s/s3/bucket.js'
import { beginsPruning, pruningProblems } from '../../../../roles/lib/k3s/s3/pruning.js'
import { signedUrl } from '../../../../roles/lib/k3s/s3/signature.js'

const keys = { accessKey: 'AKIAIOSFODNN7EXAMPLE', secretKey: 'wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY' }

it('reproduces the signature example in the Amazon S3 documentation', () => {
  const request = {
    origin: 'https://examplebucket.s3.amazonaws.com',
    path: '/test.txt',
    query: {},
    expires: 86_400,
  }
  const url = signedUrl(request, { ...keys, region: 'us-east-1' }, new Date('2013-05-24T00:00:00Z'))
  expect(url.split('&X-Amz-Signature=')).toEqual([
    expect.stringMatching(/^https:\/\/examplebucket.s3.amazonaws.com\/test.txt\?.*X-Amz-Algorithm=/),
    'aeeed9bbccd4d02ee5c0109b86d86835f995330da4c265957d157751f604d404',
  ])
})

it.each([
  [{}, 'https://b.s3.us-east-1.amazonaws.com/?'],
  [{ region: 'eu-west-1', folder: 'a/b/' }, 'https://b.s3.eu-west-1.amazonaws.com/?'],
  [{ endpoint: 'minio:9000', insecure: true }, 'http://minio:9000/b?'],
  [{ endpoint: 'minio:9000', insecure: 'true' }, 'http://minio:9000/b?'],
  [{ bucket: 'a.b' }, 'https://s3.us-east-1.amazonaws.com/a.b?'],
  [{ endpoint: 'minio:9000', 'bucket-lookup-type': 'dns' }, 'https://b.minio:9000/?'],
  [{ 'bucket-lookup-type': 'path' }, 'https://s3.us-east-1.amazonaws.com/b?'],
])('builds the bucket URL: %o', (settings, start) => {
  const all = { bucket: 'b', 'access-key': 'k', 'secret-key': 's', ...settings }
  const url = listingUrl(bucketOf(all)!, new Date())
  expect(url.startsWith(start)).toBe(true)
  expect(url.includes('prefix=a%2Fb%2F')).toBe('folder' in settings)
})

it('requires a bucket and keys', () => {
  expect(bucketOf({ bucket: 'b' })).toBeUndefined()
  expect(bucketOf({ 'access-key': 'k', 'secret-key': 's' })).toBeUndefined()
})

it('parses a bucket listing', () => {
  const xml = `<?xml version="1.0"?><ListBucketResult><Name>b</Name>
    <Contents><Key>a/</Key><Size>0</Size></Contents>
    <Contents><Key>a/x-s1-1790000000.zip</Key><LastModified>2026-01-01T00:00:00.000Z</LastModified><Size>12</Size></Contents>
    <Contents><Key>a/me &amp; you</Key><LastModified>2026-01-01T00:00:00.000Z</LastModified><Size>3</Size></Contents>
    <CommonPrefixes><Prefix>a/.metadata/</Prefix></CommonPrefixes></ListBucketResult>`
  expect(parseListing(xml).objects.map(({ name, bytes, written }) => [name, bytes, written])).toEqual([
    ['x-s1-1790000000.zip', 12, Date.UTC(2026, 0) / 1000],
    ['me & you', 3, Date.UTC(2026, 0) / 1000],
  ])
})

it('takes the settings from the environment, the Secret, the server and snapshot_s3, in that order', () => {
  const data = {
    'etcd-s3-bucket': btoa('a'),
    'etcd-s3-access-key': btoa('k'),
    'etcd-s3-endpoint-ca': btoa('PEM'),
  }
  const server = {
    'etcd-s3': true,
    'etcd-s3-config-secret': 's3',
    'etcd-s3-region': 'r',
    'etcd-s3-folder': 'f',
  }
  const environment = ['AWS_ACCESS_KEY_ID=old', 'AWS_SECRET_ACCESS_KEY=s']
  expect(k3sBucketSettings(environment, data, server, { folder: 'g' })).toEqual({
    'access-key': 'k',
    'secret-key': 's',
    'endpoint-ca': btoa('PEM'),
    bucket: 'a',
    region: 'r',
    folder: 'g',
  })
})

it('reads the Secret unless the settings name a bucket', () => {
  const server = { 'etcd-s3': true, 'etcd-s3-config-secret': 's3' }
  expect(
    [server, { ...server, 'etcd-s3-retention': 9 }, { ...server, 'etcd-s3-bucket': 'b' }, {}].map((each) =>
      k3sBucketSecretName(each),
    ),
  ).toEqual(['s3', 's3', null, null])
})

it.each([
  ['no upload', [], false],
  [
    'its last upload has failed',
    [
      ['s1', 0, true],
      ['s1', 60, false],
    ],
    true,
  ],
  [
    'only this server fails',
    [
      ['s1', 60, false],
      ['s2', 61, true],
    ],
    true,
  ],
  [
    'only another server fails',
    [
      ['s1', 60, true],
      ['s2', 60, false],
    ],
    false,
  ],
  [
    'it has uploaded again',
    [
      ['s1', 0, false],
      ['s1', 5, true],
    ],
    false,
  ],
  [
    'its later upload is pruned',
    [
      ['s1', 0, false],
      ['s2', 60, true],
    ],
    false,
  ],
])('reports a failing upload: %s', (_, uploads, fails) => {
  const items = uploads.map(([node, seconds, isReady]) => ({
    spec: { snapshotName: `etcd-snapshot-${node}-1790000000.zip` },
    status: {
      creationTime: new Date(Number(seconds) * 1000).toISOString(),
      readyToUse: isReady,
      ...(!isReady && { error: { message: 'Access Denied' } }),
    },
  }))
  expect(k3sUploadFailure(items as never, 's1')).toEqual(
    fails ? expect.stringContaining('Access Denied') : null,
  )
})

it.each([
  [{}, [/1 snapshot of another cluster/]],
  [{ settings: { 'etcd-s3-retention': 0 } }, []],
  [{ settings: { 'etcd-disable-snapshots': true } }, []],
  [{ settings: { 'etcd-snapshot-name': 'other' } }, []],
  [{ objects: null, problem: 'the bucket is down' }, [/the bucket is down/]],
  [{ objects: null, problem: 'the bucket is down', settings: { 'etcd-s3-retention': 0 } }, []],
  [{ discard_snapshots: true }, []],
])('checks a new cluster: %j', (given, causes) => {
  const objects = [{ name: 'etcd-snapshot-old-1790000000' }, { name: 'on-demand-old-1790000000' }]
  const cluster = {
    settings: {},
    objects,
    problem: null,
    discard_snapshots: false,
    ...given,
  }
  expect(pruningProblems(cluster).map(({ cause }) => cause)).toEqual(
    causes.map((cause) => expect.stringMatching(cause)),
  )
})

const uploads = { 'etcd-s3': true, 'etcd-s3-bucket': 'b' }

it.each([
  [{ ...uploads, 'etcd-s3-retention': 9, 'etcd-s3-access-key': 'new' }, uploads, 'etcd', false],
  [{ ...uploads, 'etcd-s3': false }, {}, 'etcd', false],
  [{ ...uploads, 'etcd-s3': 'true' }, {}, 'etcd', true],
  [uploads, uploads, 'sqlite', true],
  [uploads, { ...uploads, 'etcd-s3-retention': 0 }, 'etcd', true],
  [uploads, { ...uploads, 'etcd-disable-snapshots': true }, 'etcd', true],
  [uploads, { ...uploads, 'etcd-snapshot-name': 'own' }, 'etcd', true],
  [uploads, { ...uploads, 'etcd-s3-endpoint': 'other' }, 'etcd', true],
  [uploads, { ...uploads, 'etcd-s3-bucket': 'other' }, 'etcd', true],
] as const)('%j after %j with %s begins to prune a folder: %s', (next, settings, datastore, expected) => {
  expect(beginsPruning(next, [{ settings, datastore }])).toBe(expected)
})

const withKeys = { 'etcd-s3-bucket': 'b', 'etcd-s3-access-key': 'k', 'etcd-s3-secret-key': 's' }

it.each([
  [{}, { proxy: 'http://secure:3128', noProxy: '.local' }],
  [{ insecure: true }, { proxy: 'http://plain:3128', noProxy: '.local' }],
  [{ proxy: 'none' }, { proxy: 'none', noProxy: undefined }],
])('uses the proxy that k3s uses, with %j', (given, expected) => {
  const environment = ['HTTPS_PROXY=http://secure:3128', 'http_proxy=http://plain:3128', 'NO_PROXY=.local']
  expect(bucketOf(k3sBucketSettings(environment, {}, withKeys, given))).toMatchObject(expected)
})

it.each([
  ['', ''],
  ['.', ''],
  ['./shop/', 'shop/'],
  ['/shop', '/shop/'],
  ['a//b', 'a/b/'],
])('reads the folder %j under the keys that k3s writes', (folder, prefix) => {
  expect(bucketOf(k3sBucketSettings([], {}, withKeys, { folder }))?.prefix).toBe(prefix)
})
