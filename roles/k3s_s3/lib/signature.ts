import { createHash, createHmac } from 'node:crypto'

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
