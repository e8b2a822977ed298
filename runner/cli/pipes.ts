import { fstatSync, writeFileSync } from 'node:fs'

let lostOutput: Error | undefined

/** Returns the error that has kept output from stdout, such as a full disk. */
export const outputError = (): Error | undefined => lostOutput

/**
 * Lets a run continue if its output cannot be written. A closed pipe (`| head`) or terminal is no failure; `outputError` has
 * the others.
 */
export function watchOutput(): void {
  const { stdout, stderr } = process
  stderr.on('error', () => {})
  stdout.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE' && !(error.code === 'EIO' && stdout.isTTY)) lostOutput ??= error
  })
  // Node.js ignores that a file has taken only a part of a write.
  if (fstatSync(stdout.fd).isFile())
    stdout._write = (chunk: Buffer, _encoding, done) => {
      try {
        writeFileSync(stdout.fd, chunk)
      } catch (error) {
        lostOutput ??= error as Error
      }
      done()
    }
}
