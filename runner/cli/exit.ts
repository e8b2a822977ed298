import { systemReason } from '../errors.js'
import { withLostOutput } from '../exit-codes.js'
import { outputError } from './pipes.js'

/**
 * Flushes the output and exits. Exiting explicitly means that open handles, such as a pending read or a hung child process,
 * cannot keep a finished run alive.
 */
export async function exitWith(code: number): Promise<never> {
  await flush(process.stdout)
  // A stream reports a failed write in a later tick.
  await new Promise((resolve) => setImmediate(resolve))
  const lost = outputError()
  if (lost) process.stderr.write(`error: the output cannot be written: ${systemReason(lost)}\n`)
  await flush(process.stderr)
  process.exit(lost ? withLostOutput(code) : code)
}

function flush(stream: NodeJS.WriteStream): Promise<void> {
  return new Promise((resolve) => {
    if (stream.writableLength === 0 || stream.destroyed) resolve()
    else stream.write('', () => resolve())
  })
}
