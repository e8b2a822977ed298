import { expect, it } from 'vitest'
import { signedUrl, snapshotListUrl, snapshotsInListing } from '../../../../roles/k3s_restore/lib/s3.js'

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
    expect.stringContaining('https://examplebucket.s3.amazonaws.com/test.txt?X-Amz-Algorithm='),
    'aeeed9bbccd4d02ee5c0109b86d86835f995330da4c265957d157751f604d404',
  ])
})

it.each([
  [{}, 'https://b.s3.us-east-1.amazonaws.com/?'],
  [{ region: 'eu-west-1', folder: '/a/b/' }, 'https://b.s3.eu-west-1.amazonaws.com/?'],
  [{ endpoint: 'minio:9000', insecure: true }, 'http://minio:9000/b?'],
  [{ endpoint: 'minio:9000', 'bucket-lookup-type': 'dns' }, 'https://b.minio:9000/?'],
  [{ 'bucket-lookup-type': 'path' }, 'https://s3.us-east-1.amazonaws.com/b?'],
])('builds the bucket URL: %o', (settings, start) => {
  const all = { bucket: 'b', 'access-key': 'k', 'secret-key': 's', ...settings }
  const url = snapshotListUrl(all, new Date())!
  expect(url.startsWith(start)).toBe(true)
  expect(url.includes('prefix=a%2Fb%2F')).toBe('folder' in settings)
})

it('requires a bucket and keys', () => {
  expect(snapshotListUrl({ bucket: 'b' }, new Date())).toBeUndefined()
  expect(snapshotListUrl({ 'access-key': 'k', 'secret-key': 's' }, new Date())).toBeUndefined()
})

it('parses a bucket listing', () => {
  const xml = `<?xml version="1.0"?><ListBucketResult><Name>b</Name>
    <Contents><Key>a/</Key><Size>0</Size></Contents>
    <Contents><Key>a/x-s1-1790000000.zip</Key><LastModified>2026-01-01T00:00:00.000Z</LastModified><Size>12</Size></Contents>
    <Contents><Key>a/me &amp; you</Key><LastModified>2026-01-01T00:00:00.000Z</LastModified><Size>3</Size></Contents>
    <CommonPrefixes><Prefix>a/.metadata/</Prefix></CommonPrefixes></ListBucketResult>`
  expect(snapshotsInListing(xml).map(({ name, bytes, time }) => [name, bytes, time])).toEqual([
    ['x-s1-1790000000.zip', 12, 1_790_000_000],
    ['me & you', 3, Date.UTC(2026, 0) / 1000],
  ])
})
