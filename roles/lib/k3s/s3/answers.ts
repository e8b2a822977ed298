/** An object in the folder of the snapshots. */
export interface StoredObject {
  readonly name: string
  readonly bytes: number
  /** The time of the upload, in seconds since 1970. */
  readonly written: number
}

/** S3 has refused a request, or has not answered it. */
export class BucketError extends Error {}

const entities: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" }

const field = (xml: string, name: string): string =>
  (new RegExp(`<${name}>([^<]*)</${name}>`).exec(xml)?.[1] ?? '').replace(/&(#?\w+);/g, (all, entity) =>
    /^#\d+$/.test(entity) ? String.fromCharCode(Number(entity.slice(1))) : (entities[entity] ?? all),
  )

/** Parses one page of a listing. `next` is the token of the next page. */
export function parseListing(xml: string): { objects: StoredObject[]; next: string | undefined } {
  if (!xml.includes('</ListBucketResult>')) throw new BucketError('its answer is not a listing of S3')
  const objects = [...xml.matchAll(/<Contents>([\s\S]*?)<\/Contents>/g)].map(([, part = '']) => ({
    name: field(part, 'Key').replace(/^.*\//, ''),
    bytes: Number(field(part, 'Size')),
    written: Math.floor(Date.parse(field(part, 'LastModified')) / 1000),
  }))
  return {
    objects: objects.filter(({ name }) => name !== ''),
    next: field(xml, 'NextContinuationToken') || undefined,
  }
}

const causes: Readonly<Record<string, string>> = {
  AccessDenied: 'the key has no access',
  InvalidAccessKeyId: 'the access key is unknown',
  NoSuchBucket: 'the bucket does not exist',
  NoSuchKey: 'the object does not exist',
  RequestTimeTooSkewed: 'the clock of your machine is wrong',
  SignatureDoesNotMatch: 'the secret key is wrong',
}

/** Takes only the code from the body, because the rest may quote the credentials. */
export function refusedRequest(status: number, body: string): BucketError {
  const code = /^\w+$/.exec(field(body, 'Code'))?.[0]
  const answer = `HTTP ${status}${code ? ` ${code}` : ''}`
  return new BucketError(
    code && Object.hasOwn(causes, code) ? `${causes[code]} (${answer})` : `it answers ${answer}`,
  )
}
