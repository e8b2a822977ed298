import type { IncomingMessage } from 'node:http'
import { text } from 'node:stream/consumers'
import type { ApplyHost, ProbeHost } from 'tsplay'
import { httpGet, joinWords, outputText, shellScript } from 'tsplay/kit'
import { BucketError, parseListing, refusedRequest, type StoredObject } from './answers.js'
import { type Bucket, listingUrl, objectUrl } from './bucket.js'

/** Reads from a bucket. The functions throw a BucketError for a refused or failed request. */
export interface Client {
  read(url: string): Promise<string>
  /** Returns a header of an object, or nothing. */
  header(url: string, name: string): Promise<string>
  /** Writes a file of the server. */
  save(host: ApplyHost, url: string, path: string): Promise<void>
}

const toolsScript = shellScript(
  'k3s-bucket-tools',
  'probe',
  ['authorities'],
  `if command -v curl >/dev/null 2>&1; then echo curl; else echo none; fi
eval "set -- $authorities"
for each; do
  if [ -f "$each" ]; then cat -- "$each"; else printf %s "$each" | base64 -d 2>/dev/null; fi
  echo
done`,
)

/**
 * The options come on stdin, because the URL has the signature. The last line of the output is the status.
 * AppArmor may confine curl to a few directories, so a file is written through a pipe, and then loses that line.
 * The status is copied first: busybox's tail lends the file's page to a pipe, and truncating the file zeroes it there.
 */
const curlScript = shellScript(
  'k3s-bucket-curl',
  'probe',
  ['ca', 'output'],
  `umask 077
set -- -q -sS -K - -w '\\n%{http_code}'
[ -z "$ca" ] || set -- "$@" --cacert /dev/fd/3
request() {
  curl "$@" 3<<END
$ca
END
}
if [ "$output" = - ]; then request "$@"; exit; fi
failed=$({ { request "$@" || echo yes >&4; } | cat >"$output" || echo yes >&4; } 4>&1)
[ -z "$failed" ] || exit 1
status=$(tail -c 3 -- "$output")
dd if=/dev/null "of=$output" bs=1 "seek=$(($(wc -c <"$output") - 4))" 2>/dev/null && printf %s "$status"`,
)

const bodyScript = shellScript('k3s-bucket-body', 'probe', ['path'], 'head -c 4096 -- "$path"')

function curlClient(prober: ProbeHost, bucket: Bucket, ca: string, seconds: number): Client {
  const request = async (host: ProbeHost, url: string, output: string, ...more: string[]) => {
    const options = [
      `url = ${JSON.stringify(url)}`,
      'globoff',
      ...more,
      `connect-timeout = ${seconds}`,
      `speed-time = ${seconds}`,
      'speed-limit = 1024',
      ...(bucket.verifies ? [] : ['insecure']),
      ...(bucket.proxy ? [`proxy = ${JSON.stringify(bucket.proxy === 'none' ? '' : bucket.proxy)}`] : []),
      ...(bucket.noProxy ? [`noproxy = ${JSON.stringify(bucket.noProxy)}`] : []),
    ]
    const { code, stdout, stderr } = await host.run(curlScript({ ca, output }, { stdin: options.join('\n') }))
    if (code !== 0)
      throw new BucketError(
        outputText(stderr)
          .split('\n')[0]!
          .replace(/^curl: \(\d+\) /, ''),
      )
    const printed = outputText(stdout)
    return { status: Number(printed.slice(printed.lastIndexOf('\n') + 1)), body: printed }
  }
  return {
    async read(url) {
      const { status, body } = await request(prober, url, '-')
      if (status !== 200) throw refusedRequest(status, body)
      return body
    },
    async header(url, name) {
      const { status, body } = await request(prober, url, '-', 'include', 'range = "0-0"')
      if (status !== 200 && status !== 206) throw refusedRequest(status, body)
      return new RegExp(`^${name}: *(\\S*)`, 'im').exec(body)?.[1] ?? ''
    },
    async save(host, url, path) {
      const { status } = await request(host, url, path)
      if (status !== 200)
        throw refusedRequest(status, outputText((await host.run(bodyScript({ path }))).stdout))
    },
  }
}

function controllerClient({ verifies }: Bucket, ca: string, seconds: number): Client {
  const request = async <T>(url: string, consume: (body: IncomingMessage) => Promise<T>): Promise<T> => {
    const options = { seconds, redirects: 0, rejectUnauthorized: verifies, ...(ca && { ca }) }
    try {
      const response = await httpGet(new URL(url), options)
      if (![200, 206].includes(response.statusCode!))
        throw refusedRequest(response.statusCode!, await text(response))
      return await consume(response)
    } catch (error) {
      if (error instanceof BucketError) throw error
      const { message, code } = error as NodeJS.ErrnoException
      throw new BucketError(`${message || code} (your machine has asked, because the server has no curl)`)
    }
  }
  return {
    read: (url) => request(url, text),
    header: (url, name) => request(url, async (response) => String(response.destroy().headers[name] ?? '')),
    save: (host, url, path) => request(url, (body) => host.upload(body, path)),
  }
}

/**
 * The server asks with its curl, because the bucket may be in its private network. Without curl, the controller asks.
 * @param seconds the longest wait for a connection or for data
 */
export async function clientOf(host: ProbeHost, bucket: Bucket, seconds: number): Promise<Client> {
  if (!URL.canParse(bucket.origin) || new URL(bucket.origin).pathname !== '/')
    throw new BucketError('etcd-s3-endpoint must be a host with an optional port, without a scheme or a path')
  const printed = outputText(
    (await host.query(toolsScript({ authorities: joinWords(bucket.authorities) }))).stdout,
  )
  const ca = printed.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g)?.join('\n') ?? ''
  if (bucket.verifies && bucket.authorities.length > 0 && ca === '')
    throw new BucketError(`${host.name} has no certificate in the file of etcd-s3-endpoint-ca`)
  return printed.startsWith('curl')
    ? curlClient(host, bucket, ca, seconds)
    : controllerClient(bucket, ca, seconds)
}

/** A page has up to 1,000 objects. */
const maxPages = 100

export async function listObjects(client: Client, bucket: Bucket): Promise<StoredObject[]> {
  const all: StoredObject[] = []
  let page: string | undefined
  for (let count = 0; count < maxPages; count++) {
    const { objects, next } = parseListing(await client.read(listingUrl(bucket, new Date(), page)))
    all.push(...objects)
    if (next === undefined) return all
    page = next
  }
  throw new BucketError(`its listing has more than ${maxPages} pages`)
}

/** Returns the objects that another cluster has written. k3s marks each upload with the UID of its namespace kube-system. */
export async function foreignObjects(
  client: Client,
  bucket: Bucket,
  objects: readonly StoredObject[],
  cluster: string,
): Promise<StoredObject[]> {
  const foreign: StoredObject[] = []
  for (const object of objects)
    if (
      (await client.header(objectUrl(bucket, new Date(), object.name), 'x-amz-meta-k3s-cluster-id')) !==
      cluster
    )
      foreign.push(object)
  return foreign
}

/** Returns the message for a BucketError, and throws any other error. */
export function problemOf({ location }: Bucket, error: unknown): string {
  if (error instanceof BucketError) return `${location} cannot be read: ${error.message}`
  throw error
}
