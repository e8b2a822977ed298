import type { Readable } from 'node:stream'
import { QuoteError } from '../quote.js'
import type { Outcome, RunOptions, Script } from '../transport.js'
import type { Remote } from './channel.js'
import { startProgram } from './open.js'
import { octalEscaped, slices, transfer } from './transfer.js'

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
  return transfer(channel, content, {
    subject: 'upload',
    signal,
    read: (collector) => channel.stdout.pipe(collector),
  })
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
 * Builds the command that receives an upload. `set -C` makes it fail if the file exists. The `x` preserves trailing newlines.
 */
function uploadProgram(path: string): string {
  const bytes = Buffer.from(path)
  if (bytes.includes(0)) throw new QuoteError('a path with a NUL byte cannot reach a shell')
  // A lost connection looks like EOF, but also makes `echo` fail. The file is then removed here, because the persistent
  // shell may have finished its cleanup before the file was created.
  const write = 'trap "" PIPE; cat >&3 && echo || { rm -f -- "$p"; exit 1; }'
  return `umask 077; set -C; p=$(printf "${octalEscaped(bytes)}x"); p="\${p%x}"; exec 3>"$p" || exit 1; ${write}`
}
