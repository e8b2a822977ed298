import { createHash, randomUUID } from 'node:crypto'
import { createWriteStream, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Readable, Transform } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { createReadStream } from '../../../disk.js'
import { httpGet } from '../../kit/http-get.js'
import { ModuleFailure } from '../../kit/module.js'
import { RunStore } from '../../kit/run-store.js'
import { reveal } from '../../kit/schema.js'
import type { Checksum } from './checksum.js'
import type { Content } from './content.js'
import { basicAuth, type Download } from './download.js'

const createDownloads = (): Map<string, Promise<Content>> => new Map()

/**
 * Downloads a file on the controller. Identical requests are cached for the run and shared by all hosts.
 * @throws ModuleFailure on an HTTP or system error, or on a checksum mismatch
 */
export function downloadLocally(spec: Download, store = new RunStore()): Promise<Content> {
  const fetched = store.get(createDownloads)
  const { url, sha256, sum, headers, user } = spec
  const headerPairs = Object.entries(headers).map(([name, value]) => [name, reveal(value)])
  const key = JSON.stringify([url, sha256, sum, headerPairs, reveal(user ?? '')])
  const cached = fetched.get(key)
  if (cached) return cached
  const content = request(spec, store.get(temporaryFolder))
  fetched.set(key, content)
  content.catch(() => fetched.delete(key))
  return content
}

async function request(spec: Download, folder: string): Promise<Content> {
  const path = join(folder, randomUUID())
  const hash = createHash('sha256')
  const checksumHash = createHash(spec.sum?.algorithm ?? 'sha256')
  let size = 0
  const hashingStream = new Transform({
    transform(chunk: Buffer, _encoding, done) {
      hash.update(chunk)
      checksumHash.update(chunk)
      size += chunk.length
      done(null, chunk)
    },
  })
  try {
    const body = await bodyOf(spec)
    await pipeline(body, hashingStream, createWriteStream(path, { flags: 'wx', mode: 0o600 }))
  } catch (error) {
    rmSync(path, { force: true })
    throw failure(spec, error as Error)
  }
  const sha256 = hash.digest('hex')
  checkSum(spec, { algorithm: spec.sum?.algorithm ?? 'sha256', hex: checksumHash.digest('hex') })
  return { size, sha256, secret: false, stream: () => createReadStream(path) }
}

function checkSum({ url, sha256, sum }: Download, { algorithm, hex }: Checksum): void {
  const wanted = sum?.hex ?? sha256
  if (wanted !== '' && hex !== wanted)
    throw new ModuleFailure(`checksum mismatch of ${url}: ${algorithm} is ${hex}, expected ${wanted}`)
}

async function bodyOf({ url, headers, user, timeout }: Download): Promise<Readable> {
  const given = Object.entries(headers).map(([name, value]) => [name, reveal(value)])
  const all = Object.fromEntries([...given, ...basicAuth(user).map((line) => line.split(': '))])
  const response = await httpGet(new URL(url), { headers: all, seconds: timeout })
  if (response.statusCode! < 300) return response
  response.destroy()
  throw new Error(`${response.statusCode} ${response.statusMessage}`.trim())
}

const failure = ({ url }: Download, { message, code }: NodeJS.ErrnoException): ModuleFailure =>
  new ModuleFailure(`could not fetch ${url} on the controller: ${message || code}`)

function temporaryFolder(store: RunStore): string {
  const path = mkdtempSync(join(tmpdir(), 'tsplay-fetched-'))
  const remove = (): void => {
    rmSync(path, { recursive: true, force: true })
    process.removeListener('exit', remove)
  }
  process.once('exit', remove)
  store.onClose(remove)
  return path
}
