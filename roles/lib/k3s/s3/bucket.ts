import { posix } from 'node:path'
import { isOn } from '../../backup/snapshot-settings.js'
import type { Settings } from '../../cluster/types.js'
import { signedUrl } from './signature.js'

/** A folder in S3, and the means to read it. */
export interface Bucket {
  /** Such as `s3://backups/shop`. */
  readonly location: string
  readonly origin: string
  /** The path of the bucket, or nothing if the origin names it. */
  readonly root: string
  /** The folder with a final slash, or nothing. */
  readonly prefix: string
  readonly credentials: Parameters<typeof signedUrl>[1]
  readonly verifies: boolean
  /** Files on the server, or certificates in base64. */
  readonly authorities: readonly string[]
  readonly proxy: string | undefined
  /** The hosts that a proxy of the environment does not serve. */
  readonly noProxy: string | undefined
}

/**
 * @param settings the `etcd-s3-…` settings of k3s, without that prefix
 * @returns undefined without a bucket or without keys. k3s may then use the credentials of the host.
 */
export function bucketOf(settings: Settings): Bucket | undefined {
  const text = (name: string): string | undefined => String(settings[name] ?? '') || undefined
  const name = text('bucket')
  const accessKey = text('access-key')
  const secretKey = text('secret-key')
  if (!name || !accessKey || !secretKey) return undefined
  const region = text('region') ?? 'us-east-1'
  const given = text('endpoint') ?? 's3.amazonaws.com'
  const endpoint = given === 's3.amazonaws.com' ? `s3.${region}.amazonaws.com` : given
  const lookup = text('bucket-lookup-type')?.toLowerCase()
  // The wildcard certificate of Amazon covers no bucket with a dot.
  const prefersHost =
    (/\.amazonaws\.com$/.test(endpoint) && !name.includes('.')) || endpoint.includes('aliyun')
  const isVirtualHosted = lookup === 'dns' || (lookup !== 'path' && prefersHost)
  // k3s joins the folder and the name as paths, which keeps a leading slash.
  const prefix = posix.join(text('folder') ?? '', '_').slice(0, -1)
  return {
    location: `s3://${name}/${prefix}`.slice(0, -1),
    origin: `${isOn(text('insecure')) ? 'http' : 'https'}://${isVirtualHosted ? `${name}.` : ''}${endpoint}`,
    root: isVirtualHosted ? '' : `/${name}`,
    prefix,
    credentials: { accessKey, secretKey, sessionToken: text('session-token'), region },
    verifies: !isOn(text('skip-ssl-verify')),
    authorities: text('endpoint-ca')?.split(' ') ?? [],
    proxy: text('proxy') ?? text(isOn(text('insecure')) ? 'http-proxy' : 'https-proxy'),
    noProxy: text('proxy') ? undefined : text('no-proxy'),
  }
}

/** The lifetime of a signed URL, in seconds. */
const expires = 900

/** @param page the continuation token of the previous page */
export function listingUrl({ origin, root, prefix, credentials }: Bucket, now: Date, page?: string): string {
  // The delimiter excludes subdirectories, where k3s stores metadata.
  const query = { 'list-type': '2', delimiter: '/', prefix, ...(page && { 'continuation-token': page }) }
  return signedUrl({ origin, path: root || '/', query, expires }, credentials, now)
}

export const objectUrl = ({ origin, root, prefix, credentials }: Bucket, now: Date, name: string): string =>
  signedUrl({ origin, path: `${root}/${prefix}${name}`, query: {}, expires }, credentials, now)
