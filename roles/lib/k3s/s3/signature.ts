import { aws4 } from 'tsplay/kit'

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
  const { accessKey, secretKey, sessionToken, region } = credentials
  const query = new URLSearchParams({
    ...request.query,
    'X-Amz-Date': now.toISOString().replace(/[-:]|\.\d+/g, ''),
    'X-Amz-Expires': `${request.expires}`,
  })
  const path = `${request.path.split('/').map(encodeURIComponent).join('/')}?${query}`
  const signed = aws4.sign(
    { service: 's3', region, host: new URL(request.origin).host, path, signQuery: true },
    { accessKeyId: accessKey, secretAccessKey: secretKey, ...(sessionToken && { sessionToken }) },
  )
  return `${request.origin}${signed.path}`
}
