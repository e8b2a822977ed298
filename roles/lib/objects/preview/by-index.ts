import { buffer } from 'node:stream/consumers'
import { gunzipSync } from 'node:zlib'
import type { ProbeHost } from 'tsplay'
import { curlOrWget, didYouMean, httpGet, outputLines, shellScript } from 'tsplay/kit'
import { chooseVersion, readIndex } from '../chart/versions.js'
import { originOf } from '../input/origin.js'
import type { ChartArgs } from '../input/request.js'
import type { Fetched } from './preview.js'

const lacksTools = 127

const downloadToFile = curlOrWget({
  curl: 'curl -fsSLg --connect-timeout "$(((seconds + 5) / 6))" --max-time "$seconds" -o "$file" -- "$url" || exit 1',
  wget: 'timeout "$seconds" wget -O "$file" -- "$url" || exit 1',
  neither: `exit ${lacksTools}`,
})

const script = shellScript(
  'download-chart-file',
  'probe',
  ['url', 'seconds'],
  `file=$(mktemp) || exit 1
trap 'rm -f -- "$file"' EXIT
trap 'exit 143' HUP INT TERM
${downloadToFile}
gzip -1 <"$file" || exit ${lacksTools}`,
)

export const withoutHelm = 'the server has no Helm'

/** A minimal system has neither curl nor wget. The cluster may reach what the user's machine does not, so only an answer counts. */
async function downloadHere(address: string, timeout: number): Promise<Buffer | Fetched> {
  const url = new URL(address)
  const unchecked = `the server has no Helm, curl or wget, and your machine cannot read ${url.host}`
  if (/^(localhost|127\.[\d.]+|\[::1\])$/.test(url.hostname)) return { unchecked }
  try {
    const signal = AbortSignal.timeout(Math.ceil(timeout * 1000))
    const response = await httpGet(url, { seconds: timeout, signal })
    const [status, body] = [response.statusCode!, await buffer(response)]
    if (status < 300) return body
    if (status < 404) return { unchecked, mayBeDown: true }
    return {
      obstacle: { kind: 'unreachable', cause: `${originOf(address)} answers HTTP ${status}` },
    }
  } catch {
    return { unchecked, mayBeDown: true }
  }
}

/** Returns the file, or what its failure tells of the chart. */
async function download(host: ProbeHost, url: string, timeout: number): Promise<Buffer | Fetched> {
  if (!/^https?:\/\//.test(url)) return { unchecked: withoutHelm }
  const { code, stdout, stderr, truncated } = await host.run(
    script({ url, seconds: `${Math.ceil(timeout)}` }, { timeoutMs: (timeout + 30) * 1000 }),
  )
  if (code === lacksTools) return downloadHere(url, timeout)
  if (code === 0) return truncated ? { unchecked: `${originOf(url)} is too large` } : gunzipSync(stdout)
  // A saved plan has this text, so it must not have times.
  const [, reason = 'no answer'] =
    /(?:(?:error:?|HTTP\S*) (?=\d{3}\b))(\d{3})/i.exec(String(stderr)) ??
    /(certificate)/.exec(outputLines(stderr).join()) ??
    []
  const detail =
    reason === 'certificate' ? 'its certificate is not trusted' : reason.replace(/^\d/, 'HTTP $&')
  return {
    obstacle: { kind: 'unreachable', cause: `the server cannot download ${originOf(url)}: ${detail}` },
  }
}

const invalid = (cause: string): Fetched => ({ obstacle: { kind: 'invalid', cause } })

/** Resolves a chart without Helm. The server downloads it if it can, because the user's machine may be in another network. @throws Error */
export async function previewByIndex(host: ProbeHost, args: ChartArgs, timeout: number): Promise<Fetched> {
  const { chart_ref: name = '', chart_repo_url: repo, chart_version: wanted, content } = args
  const fetched = (archive: Buffer | Fetched): Fetched => ({
    unchecked: withoutHelm,
    ...(Buffer.isBuffer(archive) ? { archive } : archive),
  })
  if (content) return fetched(Buffer.from(content, 'base64'))
  if (args.login) return { unchecked: 'only Helm uses the login of a chart' }
  if (repo === undefined) return fetched(await download(host, name, timeout))
  const url = new URL(repo)
  url.pathname = url.pathname.replace(/\/?$/, '/index.yaml')
  const index = await download(host, url.href, timeout)
  if (!Buffer.isBuffer(index)) return index
  const { names, entries } = readIndex(String(index), name)
  const guess = didYouMean(name, names)
  if (entries.length === 0)
    return invalid(`${originOf(repo)} has no chart ${name}${guess ? ` (did you mean ${guess}?)` : ''}`)
  const versions = entries.map((entry) => String(entry.version))
  const version = chooseVersion(versions, wanted)
  if (version === undefined) return { unchecked: `only Helm resolves the range ${wanted}` }
  if (version === null)
    return invalid(
      `${originOf(repo)} has no ${wanted ? `version ${wanted}` : 'stable version'} of ${name}; the newest is ${chooseVersion(versions) ?? versions[0]}`,
    )
  const path = entries[versions.indexOf(version)]!.urls?.[0] ?? ''
  const archive = new URL(path, url)
  if (!URL.canParse(path)) archive.search ||= url.search
  if (archive.origin === url.origin)
    Object.assign(archive, { username: url.username, password: url.password })
  return { name, version, ...fetched(await download(host, archive.href, timeout)) }
}
