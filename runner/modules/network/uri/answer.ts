import { parseLimitedJson } from '../../../json.js'
import { type Completed, ModuleFailure, type ResultFields } from '../../kit/module.js'
import { outputText } from '../../kit/outcome.js'
import type { Args } from './args.js'

export interface UriResponse {
  readonly fields: ResultFields
  readonly body: Buffer
  /** The status lines and headers of all responses. */
  readonly headers: string
}

/** Parses curl's output. @throws ModuleFailure if the request failed or returned an unexpected status */
export function parseResponse(args: Args, completed: Completed): UriResponse {
  const { url } = args
  if (completed.code !== 0) {
    const printed = outputText(completed.stderr)
    throw new ModuleFailure(
      `the request to ${url} failed: ${printed || `curl exit code ${completed.code}`}`,
      {
        url,
        status: -1,
      },
    )
  }
  const trailerStart = completed.stdout.lastIndexOf(10)
  const [
    status = '',
    type = '',
    effective = '',
    redirects = '',
    location = '',
    headerBytes = '0',
    seconds = '0',
  ] = completed.stdout.toString('utf8', trailerStart + 1).split('\t')
  const headers = completed.stdout.toString('latin1', 0, Number(headerBytes))
  const body = completed.stdout.subarray(Number(headerBytes), Math.max(0, trailerStart))
  const content = body.toString('utf8')
  const fields = {
    ...headerFields(headers),
    // curl adds the credentials to a URL that it was redirected to.
    url: effective === url ? url : effective.replace(/:\/\/[^/]*@/, '://'),
    status: Number(status),
    content_type: type,
    redirected: Number(redirects) > 0,
    ...(location === '' ? {} : { location }),
    msg: messageOf(Number(status), headers, body),
    elapsed: Math.floor(Number(seconds)),
    ...cookiesOf(headers),
    ...(args.return_content ? { content } : {}),
    ...jsonOf(type, content),
  }
  if (args.status_code.includes(fields.status)) return { fields, body, headers }
  const msg = `${url} returned status ${fields.status}, expected ${args.status_code.join(' or ')}`
  throw new ModuleFailure(msg, { ...fields, msg, content })
}

/** Returns the same `msg` as Ansible. */
function messageOf(status: number, headers: string, body: Buffer): string {
  if (status < 300) return `OK (${/^content-length:/im.test(headers) ? body.length : 'unknown'} bytes)`
  const reason = /^HTTP\/\S+ \d+ ?(.*)$/m.exec(headers.trimEnd().split('\r\n\r\n').at(-1) ?? '')?.[1]
  return `HTTP Error ${status}: ${reason?.trim() ?? ''}`
}

/** Returns the cookies set by all responses, including redirects, as a mapping and as a Cookie header value. */
function cookiesOf(headers: string): { cookies: Record<string, string>; cookies_string: string } {
  const set = [...headers.matchAll(/^set-cookie:[ \t]*([^=;\r\n]+)=([^;\r\n]*)/gim)]
  const cookies = Object.fromEntries(set.map(([, name = '', value = '']) => [name.trim(), value.trim()]))
  const pairs = Object.entries(cookies).map(([name, value]) => `${name}=${value}`)
  return { cookies, cookies_string: pairs.join('; ') }
}

/** Returns the headers of the final response under Ansible's names: `ETag` becomes `etag`, and `X-Total` becomes `x_total`. */
function headerFields(text: string): Record<string, string> {
  const last = text.trimEnd().split('\r\n\r\n').at(-1) ?? ''
  const fields: Record<string, string> = {}
  for (const line of last.split('\r\n').slice(1)) {
    const at = line.indexOf(':')
    const name = line.slice(0, at).trim().toLowerCase().replaceAll('-', '_')
    const value = line.slice(at + 1).trim()
    if (at > 0) fields[name] = name in fields ? `${fields[name]}, ${value}` : value
  }
  return fields
}

function jsonOf(type: string, content: string): { json?: unknown } {
  if (!/[/+]json\b/.test(type)) return {}
  try {
    return { json: parseLimitedJson(content) }
  } catch {
    return {}
  }
}
