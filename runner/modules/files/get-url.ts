import { basename } from 'node:path'
import { text as readText } from 'node:stream/consumers'
import { z } from 'zod'
import { phraseTexts } from '../../changes.js'
import { Secret } from '../../secrets/secret.js'
import { isAnsibleTask } from '../kit/ansible-task.js'
import { defineModule, ModuleFailure, type ProbeHost } from '../kit/module.js'
import { outputText } from '../kit/outcome.js'
import { attributes, backupArg, bool, path, reveal, seconds, secretLine, text } from '../kit/schema.js'
import { shellScript } from '../kit/script.js'
import { withoutEffect } from '../kit/without-effect.js'
import { applyFile } from './lib/apply.js'
import { attributesOf } from './lib/attributes.js'
import { type Algorithm, type Checksum, probeChecksum, sumLengths } from './lib/checksum.js'
import {
  checkUnredirected,
  type Download,
  unredirectedHeaders,
  useProxy,
  webOptions,
  webVars,
} from './lib/download.js'
import { downloadLocally } from './lib/download-here.js'
import { missingOwners } from './lib/missing-owners.js'
import { type FileChanges, planFile } from './lib/plan.js'
import { type FileProbeResult, probeFile } from './lib/probe.js'
import { fileFields } from './lib/result.js'
import { needsPolicyContext } from './lib/selinux-context.js'
import { validateArg, validatorOf } from './lib/validate.js'
import { readUrl, webGet } from './lib/web-get.js'
import { responseHeaders, servedName } from './response-headers.js'

const urlSchema = text.refine(
  (v) => /^(https?|ftp|file):\/\/\S+$/.test(v) && URL.canParse(v),
  'must be a URL',
)

function isChecksum(checksum: string): boolean {
  const { algorithm, value } = splitChecksum(checksum)
  if (!Object.hasOwn(sumLengths, algorithm)) return false
  return (
    /^(https?|ftp|file):\/\/\S+$/.test(value) ||
    (/^[0-9a-fA-F]+$/.test(value) && value.length === sumLengths[algorithm])
  )
}

/** Splits `ALGORITHM:VALUE`, where the value is a checksum or the URL of a checksum file. */
function splitChecksum(checksum: string): { readonly algorithm: Algorithm; readonly value: string } {
  const at = checksum.indexOf(':')
  return { algorithm: checksum.slice(0, at) as Algorithm, value: checksum.slice(at + 1) }
}

const args = z
  .strictObject({
    url: urlSchema.describe('URL to download. The host needs curl or wget.'),
    via: z
      .enum(['host', 'controller'])
      .default('host')
      .describe(
        'Where to download. `controller` downloads once for all hosts and copies the file to them, for hosts without ' +
          'internet access; it uses no proxy.',
      ),
    dest: path.describe('Destination path. If it is a directory, the file gets the name in the URL.'),
    checksum: text
      .refine(
        isChecksum,
        'must be ALGORITHM:HEX or ALGORITHM:URL, such as sha256:URL (md5, sha1, sha224, sha256, sha384 or sha512)',
      )
      .optional()
      .describe(
        'Expected checksum: `sha256:HEX`, or `sha256:URL` of a checksum file. Also md5, sha1, sha224, sha384 and sha512.',
      ),
    headers: z.record(z.string().regex(/^[A-Za-z0-9-]+$/), secretLine).default({}),
    url_username: secretLine.optional(),
    url_password: secretLine.optional(),
    force_basic_auth: bool
      .default(true)
      .describe('Accepted for compatibility: credentials are always sent with the first request.'),
    use_proxy: useProxy,
    validate_certs: bool.default(true),
    ca_path: path.optional().describe('File on the host with trusted CA certificates.'),
    timeout: seconds.default(10).describe('Seconds to wait for the connection and for data.'),
    force: bool
      .default(false)
      .describe(
        'Without `checksum`: download an existing file again. In Jinja, that also happens unless the server reports it as not modified.',
      ),
    backup: backupArg,
    http_agent: secretLine.optional().describe('Value of the header `User-Agent`.'),
    client_cert: path.optional().describe('TLS client certificate: a PEM file on the host.'),
    client_key: path.optional().describe('Private key of `client_cert`, if it is in another file.'),
    validate: validateArg,
    ...attributes,
    unredirected_headers: unredirectedHeaders,
    ...withoutEffect('tmp_dest'),
  })
  .superRefine((value, context) => {
    const issue = (message: string, at: string) => context.addIssue({ code: 'custom', message, path: [at] })
    checkUnredirected(value, issue)
    if (value.url_password !== undefined && value.url_username === undefined)
      issue('is required with url_password', 'url_username')
    if (value.via === 'host') return
    for (const url of [value.url, sumUrl(value.checksum)])
      if (url !== undefined && !/^https?:/.test(url))
        issue('with via: controller, only http and https are supported', 'via')
    if (value.client_cert !== undefined)
      issue('cannot be used with via: controller, because it is a file on the host', 'via')
    if (!value.validate_certs || value.ca_path !== undefined)
      issue('cannot be used with via: controller: set NODE_EXTRA_CA_CERTS on the controller instead', 'via')
  })

type Args = z.output<typeof args>

/** Returns the URL of the checksum file, if `checksum` refers to one. */
function sumUrl(checksum: string | undefined): string | undefined {
  return checksum?.includes('://') ? splitChecksum(checksum).value : undefined
}

// Sends a HEAD request. Of the HTTP errors it reports only 404 and 410, because some servers reject HEAD but allow GET.
const headScript = shellScript(
  'ask-for-url',
  'probe',
  ['url', 'timeout', ...webVars],
  `${webGet}command -v curl >/dev/null 2>&1 || exit 0
web_proxy
cmd_output=$(printf '%s' "$curl_config" | curl -sSLI --connect-timeout "$timeout" --max-time 30 -K - -o /dev/null -w '%{http_code}' 2>&1) ||
  { web_why "$cmd_output"; exit 0; }
case $cmd_output in 404 | 410) printf 'the server answered %s\\n' "$cmd_output" ;; esac`,
)

/** Whether Ansible would download an existing file again: if `dest` is its directory, or the server has a newer one. */
async function isStale(host: ProbeHost, args: Args, { path, file }: FileProbeResult): Promise<boolean> {
  if (!isAnsibleTask(args) || args.checksum || args.force || args.via !== 'host' || file.kind !== 'file')
    return false
  if (isInDirectory(args, path) || !/^https?:/.test(args.url)) return true
  const spec = downloadOf(args, args.url, undefined)
  const headers = { 'If-Modified-Since': new Date(file.mtime * 1000).toUTCString(), ...spec.headers }
  return !/^\s*HTTP\/\S+ 304|ERROR 304/m.test(await responseHeaders(host, { ...spec, headers }))
}

const isInDirectory = ({ dest }: Args, path: string): boolean =>
  basename(dest) !== basename(path) || dest.endsWith('/')

/** Probes the destination. In a directory, an Ansible task takes the name that the server gives. */
async function probeDestination(
  host: ProbeHost,
  args: Args,
  base = urlBasename(args.url),
  isFinal = false,
): Promise<{ answer: FileProbeResult; here: string | undefined }> {
  const { algorithm } = splitChecksum(args.checksum ?? 'sha256:')
  const destination = { path: args.dest, base, follow: isAnsibleTask(args) }
  const [answer, otherSum] = await Promise.all([
    probeFile(host, { ...destination, policy: needsPolicyContext(args), large: true }),
    algorithm === 'sha256' ? '' : probeChecksum(host, destination, algorithm),
  ])
  const found = { answer, here: otherSum || answer.file.sha256 }
  if (isFinal || !isAnsibleTask(args) || args.via !== 'host' || !isInDirectory(args, answer.path))
    return found
  const name = servedName(args.url, await responseHeaders(host, downloadOf(args, args.url, undefined)))
  return name === base ? found : probeDestination(host, args, name, true)
}

function failDownload(error: unknown): never {
  throw error instanceof ModuleFailure ? error.coded('download') : error
}

/** Downloads a file to the host. */
export const getUrl = defineModule({
  name: 'get_url',
  doc: {
    summary: 'Download a file to the host',
    description:
      'With `checksum`, a file that already matches is not downloaded, and one that does not match never replaces the ' +
      'existing file. `url_username` is sent to the server of `url` only; `headers` also follow its redirects. On hosts that have only the ' +
      'wget of busybox, the process list shows URL and headers during the download.',
    examples: [
      '- name: Download k3s\n  get_url:\n    url: https://github.com/k3s-io/k3s/releases/download/v1.37.4%2Bk3s1/k3s\n    checksum: sha256:https://github.com/k3s-io/k3s/releases/download/v1.37.4%2Bk3s1/sha256sum-amd64.txt\n    dest: /usr/local/bin/k3s\n    mode: "0755"',
      '- name: Download for hosts without internet access\n  get_url: { url: https://example.org/agent.tgz, dest: /opt/agent.tgz, via: controller }',
    ],
  },
  args,
  aliases: { username: 'url_username', password: 'url_password' },
  async probe(host, args: Args) {
    const [found, sum] = await Promise.all([
      probeDestination(host, args),
      wantedSum(host, args).catch(failDownload),
    ])
    return { ...found, sum, stale: await isStale(host, args, found.answer) }
  },
  diff(args, { answer, here, sum, stale }) {
    const { backup, force } = args
    const isUpToDate = answer.file.kind === 'file' && (sum ? sum.hex === here : !force && !stale)
    const content = downloadOf(args, args.url, sum, isUpToDate ? (answer.file.sha256 ?? '') : undefined)
    const validate = validatorOf(args.validate)
    return planFile(
      { attributes: attributesOf(args), content, backup, validate, follow: true, replacesLink: true },
      answer,
    )
  },
  async findMissing(host, args, { data }) {
    if (args.via === 'host' && data.kind === 'write') {
      const { timeout, ...spec } = downloadOf(args, args.url, undefined)
      const values = { url: args.url, timeout: `${Math.ceil(timeout)}`, ...webOptions(spec) }
      const reason = outputText((await host.query(headScript(values))).stdout)
      if (reason !== '') failDownload(new ModuleFailure(`could not fetch ${args.url}: ${reason}`))
    }
    return missingOwners(host, args)
  },
  async apply(host, args, { data, summary }) {
    const fields = await downloadOnController(host, args, data)
      .then((work) => applyFile(host, work))
      .catch(failDownload)
    // A download with the same content leaves the file in place, so that only its attributes can change.
    const isKept = data.kind === 'write' && data.spec.before.sha256 === fields.checksum
    const isSame = isKept && phraseTexts(summary).length === 1
    if (isKept && !isSame)
      Object.assign(
        fields,
        await applyFile(host, {
          kind: 'attributes',
          path: data.spec.path,
          set: data.spec.attributes,
          follow: true,
        }),
      )
    const msg = `OK (${fields.size ?? 'unknown'} bytes)`
    const statusFields = data.kind === 'write' ? { status_code: 200, msg } : {}
    return { url: args.url, ...fields, ...statusFields, ...(isSame && { changed: false }) }
  },
  result: (args, { answer }) => ({
    ...{ url: args.url, status_code: 304, msg: 'not downloaded: the file is there' },
    ...fileFields(answer.path, answer.file),
  }),
})

const headersOf = ({ headers, http_agent: agent }: Args) =>
  agent === undefined ? headers : { 'User-Agent': agent, ...headers }

const urlBasename = (url: string) =>
  decodeURIComponent(url.replace(/[?#].*$/, '').replace(/^.*\//s, '')) || 'index.html'

function downloadOf(args: Args, url: string, sum: Checksum | undefined, existingSha256?: string): Download {
  const { timeout, url_username: user, url_password: password } = args
  // Send credentials and headers only to the server of `url`.
  const isSameHost = new URL(url).host === new URL(args.url).host
  const pair = user === undefined ? undefined : `${reveal(user)}:${reveal(password ?? '')}`
  const isSecret = [user, password].some((one) => one instanceof Secret)
  return {
    ...{ url, timeout, sum, sha256: existingSha256 ?? (sum?.algorithm === 'sha256' ? sum.hex : '') },
    headers: isSameHost ? headersOf(args) : {},
    user: isSameHost && pair !== undefined && isSecret ? new Secret(pair) : isSameHost ? pair : undefined,
    validateCerts: args.validate_certs,
    useProxy: args.use_proxy,
    caPath: args.ca_path,
    ...(isSameHost ? { clientCert: args.client_cert, clientKey: args.client_key } : {}),
  }
}

/** Performs a `via: controller` download. It is deferred until now so that it happens only if a host needs the file. */
async function downloadOnController(host: ProbeHost, { via }: Args, work: FileChanges): Promise<FileChanges> {
  if (via === 'host' || work.kind !== 'write' || !('url' in work.spec.content)) return work
  return { ...work, spec: { ...work.spec, content: await downloadLocally(work.spec.content, host.store) } }
}

/** Returns the expected checksum, if any, downloading the checksum file if necessary. */
async function wantedSum(host: ProbeHost, args: Args): Promise<Checksum | undefined> {
  if (args.checksum === undefined) return undefined
  const { algorithm, value } = splitChecksum(args.checksum)
  const url = sumUrl(args.checksum)
  if (url === undefined) return { algorithm, hex: value.toLowerCase() }
  const body = await fetchChecksumFile(host, args, downloadOf(args, url, undefined))
  const hex = findSum(body, urlBasename(args.url), algorithm)
  if (hex === undefined) throw new ModuleFailure(`${url} has no ${algorithm} of ${urlBasename(args.url)}`)
  return { algorithm, hex }
}

async function fetchChecksumFile(host: ProbeHost, { via }: Args, spec: Download): Promise<string> {
  if (via === 'controller') return readText((await downloadLocally(spec, host.store)).stream())
  const { url, timeout } = spec
  const script = readUrl({ url, timeout: `${Math.ceil(timeout)}`, ...webOptions(spec) })
  return (await host.query(script)).stdout.toString('utf8')
}

/** Finds a file's checksum in `sha256sum`-style output. A single checksum without a file name also matches. */
export function findSum(body: string, name: string, algorithm: Algorithm = 'sha256'): string | undefined {
  const rule = new RegExp(`^([0-9a-fA-F]{${sumLengths[algorithm]}})(?:\\s+\\*?(.*))?$`)
  const lines = body.split('\n').flatMap((line) => {
    const [, sum, file = ''] = rule.exec(line.trim()) ?? []
    return sum === undefined ? [] : [{ sum: sum.toLowerCase(), file: file.replace(/^.*\//, '') }]
  })
  return (
    lines.find(({ file }) => file === name) ??
    (lines.length === 1 && lines[0]!.file === '' ? lines[0] : undefined)
  )?.sum
}
