import { randomBytes } from 'node:crypto'
import type { Readable, Writable } from 'node:stream'
import { finished } from 'node:stream/promises'
import type { Outcome, Pipes, RunOptions, Script } from '../transport.js'
import type { Remote } from './channel.js'
import { shellSettings } from './frame.js'
import { startProgram } from './open.js'
import { renderScript } from './script.js'
import { octalEscaped, transfer } from './transfer.js'

/** The script is the first line of the input, because other users of the host can read a command line. */
const program = 'IFS= read -r s && eval "$(printf "$s")"'

/** Passes on what follows the marker, with backpressure. A login shell may print text before it. */
function forward(stdout: Readable, marker: string, output: Writable): void {
  let head: Buffer | undefined = Buffer.alloc(0)
  output.on('drain', () => stdout.resume()).on('close', () => stdout.resume())
  stdout.on('data', (chunk: Buffer) => {
    let data = chunk
    if (head) {
      head = Buffer.concat([head.subarray(-marker.length), chunk])
      const at = head.indexOf(marker)
      if (at < 0) return
      data = head.subarray(at + marker.length)
      head = undefined
    }
    if (!output.destroyed && !output.write(data)) stdout.pause()
  })
  stdout.resume()
}

/** Runs a script on a dedicated channel. @throws ConnectError, or an error from `input` */
export async function streamScript(
  remote: Remote,
  script: Script,
  { input = Buffer.alloc(0), output }: Omit<Pipes, 'input'> & { readonly input?: Readable | Buffer },
  { become, signal }: RunOptions,
): Promise<Outcome> {
  const marker = `${randomBytes(16).toString('hex')}\n`
  const text = Buffer.concat([Buffer.from(`${shellSettings}echo ${marker}`), renderScript(script)])
  const closed = new AbortController()
  if (output?.destroyed) return { kind: 'aborted' }
  output?.once('close', () => closed.abort())
  const channel = await startProgram(remote, become, program)
  channel.stdin.on('error', () => {}).write(`${octalEscaped(text)}\n`)
  // The exit status can arrive while a slow reader still holds up the output.
  const isRead = finished(channel.stdout, { writable: false }).then(
    () => true,
    () => false,
  )
  const ended = channel.ended.then(async (end) => ((await isRead) ? end : { code: null, signal: null }))
  return transfer({ ...channel, ended }, input, {
    subject: 'transfer',
    signal: AbortSignal.any([closed.signal, ...(signal ? [signal] : [])]),
    read: (collector) => forward(channel.stdout, marker, output ?? collector),
  })
}
