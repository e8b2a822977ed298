import { basename } from 'node:path'
import type { ProbeHost } from '../kit/module.js'
import { shellScript } from '../kit/script.js'
import { type Download, webOptions, webVars } from './lib/download.js'
import { webGet } from './lib/web-get.js'

// Sends GET, because some servers reject HEAD. The transfer ends at its first bytes.
const script = shellScript(
  'response-headers',
  'probe',
  ['url', 'timeout', ...webVars],
  `${webGet}if command -v curl >/dev/null 2>&1; then
  web_proxy
  printf '%s' "$curl_config" | curl -sL --connect-timeout "$timeout" --max-time 30 --max-filesize 1 -K - -o /dev/null -D -
else
  wget_options="$wget_options -S"
  { web_get - | head -c 1 >/dev/null; } 2>&1
fi || :`,
)

/** Returns the status lines and headers of a download and its redirects, or '' if the server does not answer. */
export async function responseHeaders(host: ProbeHost, { timeout, ...spec }: Download): Promise<string> {
  const values = { url: spec.url, timeout: `${Math.ceil(timeout)}`, ...webOptions(spec) }
  return (await host.query(script(values))).stdout.toString('utf8')
}

/** Returns the file name that Ansible gives a download: that of `Content-Disposition`, or else that of the last URL. */
export function servedName(url: string, headers: string): string {
  const last = headers.split(/^\s*HTTP\//m).at(-1)!
  const [, quoted, bare] = /^\s*content-disposition:.*?\bfilename=(?:"([^"]*)"|([^;\s]+))/im.exec(last) ?? []
  const locations = [...headers.matchAll(/^\s*location:\s*(\S+)/gim)].map(([, location]) => location!)
  const final = locations.reduce(
    (base, next) => (URL.canParse(next, base) ? new URL(next, base).href : base),
    url,
  )
  // The server chooses the name, but never the directory.
  const name = basename(quoted ?? bare ?? '') || new URL(final).pathname.replace(/^.*\//, '')
  return /^\.{0,2}$/.test(name) ? 'index.html' : name
}
