import { Transform } from 'node:stream'
import { type ApplyHost, ModuleFailure } from 'tsplay'
import { type Completed, outputText, scriptFailure } from 'tsplay/kit'
import { interruption } from '../../applications/failure.js'
import { sizeText } from '../workplace.js'

type Script = Parameters<ApplyHost['run']>[0]

/** One end of a transfer: a script on a host, or a file of the controller. */
export type End = (stream: Transform) => Promise<unknown>

/** The time limit of a script that reads a whole volume. */
const scriptMs = 6 * 3_600_000

/** A transfer fails if no byte has come for this long. It may begin with a sync of the disk. */
const stallMs = 15 * 60_000

const reportMs = 2000

function checked(completed: Completed, host: ApplyHost, action: string): string {
  if (completed.code !== 0) throw scriptFailure(completed, `${action} on ${host.name}`)
  return outputText(completed.stdout)
}

/** Runs a script that must succeed, and returns its output. @throws ModuleFailure */
export const runOn = async (host: ApplyHost, script: Script, action: string): Promise<string> =>
  checked(await host.run({ ...script, timeoutMs: scriptMs }), host, action)

export const outputOf =
  (host: ApplyHost, script: Script): End =>
  async (output) =>
    checked(await host.stream!(script, { output }), host, 'read the volume')

export const inputOf =
  (host: ApplyHost, script: Script): End =>
  async (input) =>
    checked(await host.stream!(script, { input }), host, 'write the copy')

/** Waits until all have ended, so that no script still runs during a cleanup. @throws the first error */
export async function allEnded<T>(all: readonly Promise<T>[]): Promise<T[]> {
  await Promise.allSettled(all)
  return Promise.all(all)
}

/** Sees each chunk of a transfer, and ends it by throwing. */
export type Watcher = (chunk: Buffer) => void

/** Returns a watcher that shows the progress of a copy, and ends it if the user interrupts the run. */
export function progressOf(host: ApplyHost, subject: string, kib: number): Watcher {
  let [bytes, shown] = [0, 0]
  return ({ length }) => {
    if (host.isInterrupted?.()) throw interruption(subject)
    bytes += length
    if (Date.now() - shown < reportMs) return
    shown = Date.now()
    host.waitsFor?.(`${subject}: ${sizeText(Math.min(kib, bytes / 1024))} of ${sizeText(kib)}`)
  }
}

/** Streams from one end to the other, with bounded memory. @throws the error of the end that has failed first */
export async function pipe(sender: End, receiver: End, ...watchers: Watcher[]): Promise<void> {
  const errors: unknown[] = []
  const stream = new Transform({
    highWaterMark: 1024 ** 2,
    transform(chunk: Buffer, _encoding, done) {
      stall.refresh()
      try {
        for (const watch of watchers) watch(chunk)
      } catch (error) {
        return done(error as Error)
      }
      done(null, chunk)
    },
  }).on('error', (error) => errors.push(error))
  const stall = setTimeout(
    () => stream.destroy(new ModuleFailure(`the copy has stalled for ${stallMs / 60_000} minutes`)),
    stallMs,
  )
  // A receiver that fails closes the stream. The sender's error is then only a consequence.
  const consequences: unknown[] = []
  const sent = sender(stream).then(
    () => stream.end(),
    (error: unknown) => {
      ;(stream.destroyed ? consequences : errors).push(error)
      stream.destroy()
    },
  )
  const received = receiver(stream).catch((error: unknown) => {
    errors.push(error)
    stream.destroy()
  })
  await Promise.all([sent, received])
  clearTimeout(stall)
  for (const error of [...errors, ...consequences]) throw error
}
