import { createHash, createHmac } from 'node:crypto'
import type { Snapshot } from './snapshots.js'

/** The `etcd-s3-…` settings of k3s, without that prefix. */
export type S3Settings = Readonly<Record<string, unknown>>

/** The lifetime of a signed URL, in seconds. */
const expirySeconds = 900

const encode = (text: string): string =>
  encodeURIComponent(text).replace(
    /[!'()*]/g,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  )
const hmac = (key: string | Buffer, text: string): Buffer => createHmac('sha256', key).update(text).digest()

/** Returns a presigned GET URL (AWS Signature Version 4). */
export function signedUrl(
  request: {
    readonly origin: string
    readonly path: string
    readonly query: Readonly<Record<string, string>>
    readonly expires: number
  },
  credentials: {
    readonly accessKey: string
    readonly secretKey: string
    readonly sessionToken?: string | undefined
    readonly region: string
  },
  now: Date,
): string {
  const time = now.toISOString().replace(/[-:]|\.\d+/g, '')
  const scope = [time.slice(0, 8), credentials.region, 's3', 'aws4_request']
  const { host } = new URL(request.origin)
  const query = Object.entries({
    ...request.query,
    'X-Amz-Algorithm': 'AWS4-HMAC-SHA256',
    'X-Amz-Credential': `${credentials.accessKey}/${scope.join('/')}`,
    'X-Amz-Date': time,
    'X-Amz-Expires': `${request.expires}`,
    'X-Amz-SignedHeaders': 'host',
    ...(credentials.sessionToken && { 'X-Amz-Security-Token': credentials.sessionToken }),
  })
    .map(([key, value]) => `${encode(key)}=${encode(value)}`)
    .sort()
    .join('&')
  const path = request.path.split('/').map(encode).join('/')
  const canonical = ['GET', path, query, `host:${host}\n`, 'host', 'UNSIGNED-PAYLOAD'].join('\n')
  const digest = createHash('sha256').update(canonical).digest('hex')
  const key = scope.reduce<string | Buffer>(hmac, `AWS4${credentials.secretKey}`)
  const signature = hmac(key, ['AWS4-HMAC-SHA256', time, scope.join('/'), digest].join('\n')).toString('hex')
  return `${request.origin}${path}?${query}&X-Amz-Signature=${signature}`
}

/**
 * Returns a presigned URL that lists the snapshots in a bucket. k3s itself can list them only while a server is running.
 * @returns undefined if the bucket or the keys are not set; k3s may then be using the host's own credentials
 */
export function snapshotListUrl(settings: S3Settings, now: Date): string | undefined {
  const text = (name: string) => (settings[name] === undefined ? undefined : String(settings[name]))
  const [bucket, accessKey, secretKey] = ['bucket', 'access-key', 'secret-key'].map(text)
  if (!bucket || !accessKey || !secretKey) return undefined
  const region = text('region') ?? 'us-east-1'
  const given = text('endpoint') ?? 's3.amazonaws.com'
  const endpoint = given === 's3.amazonaws.com' ? `s3.${region}.amazonaws.com` : given
  const scheme = settings.insecure === true ? 'http' : 'https'
  const lookup = text('bucket-lookup-type') ?? 'auto'
  const isVirtualHosted = lookup === 'dns' || (lookup !== 'path' && /\.amazonaws\.com$/.test(endpoint))
  const folder = text('folder')?.replace(/^\/+|\/+$/g, '')
  return signedUrl(
    {
      origin: `${scheme}://${isVirtualHosted ? `${bucket}.` : ''}${endpoint}`,
      path: isVirtualHosted ? '/' : `/${bucket}`,
      // The delimiter excludes subdirectories, where k3s stores metadata.
      query: { 'list-type': '2', delimiter: '/', ...(folder && { prefix: `${folder}/` }) },
      expires: expirySeconds,
    },
    { accessKey, secretKey, sessionToken: text('session-token'), region },
    now,
  )
}

const entities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" }
const unescapeXml = (text: string): string => text.replace(/&(\w+);/g, (all, name) => entities[name] ?? all)

/** Parses the snapshots from an S3 bucket listing. */
export function snapshotsInListing(xml: string): Snapshot[] {
  const field = (part: string, name: string) =>
    unescapeXml(new RegExp(`<${name}>([^<]*)</${name}>`).exec(part)?.[1] ?? '')
  return [...xml.matchAll(/<Contents>([\s\S]*?)<\/Contents>/g)].flatMap(([, part = '']) => {
    const name = field(part, 'Key').replace(/^.*\//, '')
    if (name === '') return []
    const written = Math.floor(Date.parse(field(part, 'LastModified')) / 1000)
    const time = Number(/-(\d{10})(?:\.zip)?$/.exec(name)?.[1] ?? written)
    return [{ name, host: null, path: name, bytes: Number(field(part, 'Size')), time }]
  })
}
