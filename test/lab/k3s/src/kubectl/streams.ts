import fs from 'node:fs'

interface Writer {
  write(text: string): unknown
}

/** The input and output of a command: those of the process, or buffers in resident.ts. */
export interface Streams {
  readStdin(): string
  readonly stdout: Writer
  readonly stderr: Writer
}

export const processStreams: Streams = {
  readStdin: () => fs.readFileSync(0, 'utf8'),
  stdout: { write: (text) => process.stdout.write(text) },
  stderr: { write: (text) => process.stderr.write(text) },
}
