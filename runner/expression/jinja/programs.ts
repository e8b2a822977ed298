import { execFileSync } from 'node:child_process'
import { checkAccess } from '../../disk.js'
import { fail } from './values/values.js'

/** Ansible's default timeout for the `url` lookup. */
const defaultTimeoutSeconds = 10

/** Runs a command on the controller and returns its stdout, for `lookup('pipe', …)`. @throws ValueError if it fails */
export function outputOf(command: string, folder: string | undefined): string {
  checkAccess(folder ?? '.', 'program')
  try {
    return execFileSync('/bin/sh', ['-c', command], {
      cwd: folder,
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'pipe'],
      maxBuffer: 64 * 1024 * 1024,
    })
  } catch (error) {
    const { status, stderr } = error as { status?: number; stderr?: string }
    return fail(`lookup: the command ended with exit code ${status ?? 'none'}: ${(stderr ?? '').trim()}`)
  }
}

export interface WebRequest {
  readonly url: string
  readonly headers: Readonly<Record<string, string>>
  readonly seconds?: number
  readonly checksCertificate: boolean
}

/** Templates are evaluated synchronously and Node.js has no synchronous HTTP client, so a child process runs this script. */
const fetchScript = `
const { url, headers, seconds } = JSON.parse(require('fs').readFileSync(0, 'utf8'))
fetch(url, { headers, signal: AbortSignal.timeout(seconds * 1000) }).then(async (answer) => {
  if (!answer.ok) throw new Error('HTTP ' + answer.status)
  process.stdout.write(Buffer.from(await answer.arrayBuffer()))
}).catch((error) => {
  process.stderr.write(error.cause?.message ?? error.message)
  process.exitCode = 1
})`

/** Fetches a URL and returns the response body, for `lookup('url', …)`. @throws ValueError */
export function fetchText({
  url,
  headers,
  seconds = defaultTimeoutSeconds,
  checksCertificate,
}: WebRequest): string {
  try {
    return execFileSync(process.execPath, ['--no-warnings', '-e', fetchScript], {
      input: JSON.stringify({ url, headers, seconds }),
      encoding: 'utf8',
      stdio: ['pipe', 'pipe', 'pipe'],
      maxBuffer: 64 * 1024 * 1024,
      env: { ...process.env, ...(checksCertificate ? {} : { NODE_TLS_REJECT_UNAUTHORIZED: '0' }) },
    })
  } catch (error) {
    return fail(`lookup: ${url} cannot be read: ${(error as { stderr?: string }).stderr ?? ''}`)
  }
}
