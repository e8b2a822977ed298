import { Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { QuoteError } from '../quote.js'
import type { Outcome, RunOptions, Script } from '../transport.js'
import type { Channel, ChannelEnd, Remote } from './channel.js'
import { onAbort } from './on-abort.js'
import { startProgram } from './open.js'
import { OutputBuffer, output } from './output-buffer.js'
import { deathSignal } from './signals.js'

const outputLimit = 64 * 1024
/** How long a host may take to confirm that an aborted upload has ended. */
const abortGraceMs = 3000

/**
 * Uploads content to a new file on a dedicated channel. Only `exited` with code 0 means success. After any other exit code,
 * nothing was written. After any other outcome, a partial file may exist, and the caller must remove it.
 * @throws ConnectError, or an error from the content stream
 */
export async function uploadFile(
  remote: Remote,
  content: Readable | Buffer,
  path: string,
  { become, signal }: RunOptions,
): Promise<Outcome> {
  const channel = await startProgram(remote, become, uploadProgram(path))
  const stdout = new OutputBuffer(outputLimit)
  const stderr = new OutputBuffer(outputLimit)
  channel.stdout.on('data', (chunk: Buffer) => stdout.add(chunk)).resume()
  channel.stderr.on('data', (chunk: Buffer) => stderr.add(chunk)).resume()
  if (signal?.aborted) channel.close()
  let giveUp = (_end: ChannelEnd): void => undefined
  const ended = Promise.race([channel.ended, new Promise<ChannelEnd>((resolve) => (giveUp = resolve))])
  const unwatch =
    signal &&
    onAbort(signal, () => {
      channel.close()
      void sleep(abortGraceMs).then(() => giveUp({ code: null, signal: null }))
    })
  try {
    await feed({ ...channel, ended }, content)
    const end = await ended
    return signal?.aborted ? { kind: 'aborted' } : outcome(end, output(stdout, stderr))
  } finally {
    unwatch?.()
    channel.close()
  }
}

const chunkBytes = 48 * 1024
const maxChunksInFlight = 8

/**
 * Uploads through the persistent shell, for hosts that allow only one session per connection (MaxSessions 1). This is
 * slower, because the shell parses every byte.
 */
export async function uploadInChunks(
  run: (script: Script) => Promise<Outcome>,
  content: Readable | Buffer,
  path: string,
): Promise<Outcome> {
  let latest = await run({ body: 'umask 077\nset -C\n: >"$path"', vars: { path } })
  let inFlight: Promise<Outcome>[] = []
  const succeeded = (): boolean => latest.kind === 'exited' && latest.code === 0
  const settle = async (): Promise<void> => {
    for (const outcome of await Promise.all(inFlight)) if (succeeded()) latest = outcome
    inFlight = []
  }
  for await (const chunk of content instanceof Buffer ? [content] : content) {
    for (const piece of slices(Buffer.from(chunk as Buffer), chunkBytes)) {
      if (inFlight.length >= maxChunksInFlight) await settle()
      if (!succeeded()) return latest
      inFlight.push(run({ body: 'cat >>"$path"', vars: { path }, stdin: piece }))
    }
  }
  await settle()
  return latest
}

/**
 * Builds the command that receives an upload. `set -C` makes it fail if the file exists. The path is encoded with printf's
 * octal escapes so that it survives any login shell, and the `x` preserves trailing newlines.
 */
function uploadProgram(path: string): string {
  const bytes = Buffer.from(path)
  if (bytes.includes(0)) throw new QuoteError('a path with a NUL byte cannot reach a shell')
  const escaped = bytes
    .toString('latin1')
    .replace(/[^A-Za-z0-9/._]/g, (char) => `\\${char.charCodeAt(0).toString(8).padStart(3, '0')}`)
  // A lost connection looks like EOF, but also makes `echo` fail. The file is then removed here, because the persistent
  // shell may have finished its cleanup before the file was created.
  const write = 'trap "" PIPE; cat >&3 && echo || { rm -f -- "$p"; exit 1; }'
  return `umask 077; set -C; p=$(printf "${escaped}x"); p="\${p%x}"; exec 3>"$p" || exit 1; ${write}`
}

/**
 * Writes the content with backpressure, and stops when the program exits. Uses events, because racing a promise per chunk
 * against the exit would retain every chunk in memory until then.
 * @throws any error from the content stream
 */
function feed({ stdin, ended }: Channel, content: Readable | Buffer): Promise<void> {
  const source: Readable = Buffer.isBuffer(content) ? Readable.from(slices(content, 256 * 1024)) : content
  return new Promise((resolve, reject) => {
    const finish = (error?: Error): void => {
      source.removeListener('data', onData)
      source.destroy()
      stdin.removeListener('drain', onDrain)
      stdin.end()
      if (error) reject(error)
      else resolve()
    }
    const onDrain = (): void => void source.resume()
    const onData = (chunk: Buffer): void => {
      if (!stdin.write(chunk)) source.pause()
    }
    stdin.on('error', () => {})
    stdin.on('drain', onDrain)
    source.once('end', () => finish())
    source.once('error', finish)
    source.on('data', onData)
    void ended.then(() => finish())
  })
}

function* slices(content: Buffer, size: number): Iterable<Buffer> {
  for (let at = 0; at < content.length; at += size) yield content.subarray(at, at + size)
}

function outcome(end: ChannelEnd, printed: ReturnType<typeof output>): Outcome {
  if (end.code === null && end.signal === null)
    return { kind: 'lost', sent: true, reason: 'the connection was lost during the upload' }
  const signal = end.code === null ? deathSignal(end) : undefined
  if (signal) return { kind: 'signalled', signal, ...printed }
  return { kind: 'exited', code: end.code ?? 1, ...printed }
}
