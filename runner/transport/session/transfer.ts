import { Readable, Writable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Outcome } from '../transport.js'
import type { Channel, ChannelEnd } from './channel.js'
import { onAbort } from './on-abort.js'
import { OutputBuffer, output } from './output-buffer.js'
import { deathSignal } from './signals.js'

const outputLimit = 64 * 1024
/** How long a host may take to confirm that an aborted program has ended. */
const abortGraceMs = 3000

/** Encodes bytes as a format of printf that survives any login shell. */
export const octalEscaped = (bytes: Buffer): string =>
  bytes
    .toString('latin1')
    .replace(/[^A-Za-z0-9/._]/g, (char) => `\\${char.charCodeAt(0).toString(8).padStart(3, '0')}`)

interface Options {
  /** What a lost connection has interrupted. */
  readonly subject: string
  readonly signal: AbortSignal | undefined
  /** Reads stdout. What it writes to `collector` is in the outcome. */
  read(collector: Writable): void
}

/** Sends content to the program of a dedicated channel, and waits for its end. @throws an error from the content stream */
export async function transfer(
  channel: Channel,
  content: Readable | Buffer,
  { subject, signal, read }: Options,
): Promise<Outcome> {
  const stdout = new OutputBuffer(outputLimit)
  const stderr = new OutputBuffer(outputLimit)
  read(
    new Writable({
      write(chunk: Buffer, _encoding, done) {
        stdout.add(chunk)
        done()
      },
    }),
  )
  channel.stderr.on('data', (chunk: Buffer) => stderr.add(chunk)).resume()
  const givenUp = Promise.withResolvers<ChannelEnd>()
  const ended = Promise.race([channel.ended, givenUp.promise])
  const abort = (): void => {
    channel.close()
    void sleep(abortGraceMs, undefined, { ref: false }).then(() =>
      givenUp.resolve({ code: null, signal: null }),
    )
  }
  if (signal?.aborted) abort()
  const unwatch = signal && onAbort(signal, abort)
  try {
    await feed({ ...channel, ended }, content)
    const end = await ended
    if (signal?.aborted) return { kind: 'aborted' }
    if (end.code === null && end.signal === null)
      return { kind: 'lost', sent: true, reason: `the connection was lost during the ${subject}` }
    const death = end.code === null ? deathSignal(end) : undefined
    const printed = output(stdout, stderr)
    return death
      ? { kind: 'signalled', signal: death, ...printed }
      : { kind: 'exited', code: end.code ?? 1, ...printed }
  } finally {
    unwatch?.()
    channel.close()
  }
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
    source.once('close', () => finish())
    if (source.destroyed) finish()
    source.on('data', onData)
    void ended.then(() => finish())
  })
}

export function* slices(content: Buffer, size: number): Iterable<Buffer> {
  for (let at = 0; at < content.length; at += size) yield content.subarray(at, at + size)
}
