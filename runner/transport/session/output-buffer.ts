import type { Output } from '../transport.js'

/** Keeps at most `limit` bytes of a stream; the rest is counted as truncated and forgotten. */
export class OutputBuffer {
  readonly #chunks: Buffer[] = []
  /** Below zero once bytes were dropped. */
  #room: number

  constructor(limit: number) {
    this.#room = limit
  }

  add(chunk: Buffer): void {
    // A copy, because a view would keep the whole network buffer alive.
    if (this.#room > 0) this.#chunks.push(Buffer.from(chunk.subarray(0, this.#room)))
    this.#room -= chunk.length
  }

  bytes(): Buffer {
    return this.#chunks.length === 1 ? this.#chunks[0]! : Buffer.concat(this.#chunks)
  }

  get truncated(): boolean {
    return this.#room < 0
  }
}

/** Two collectors as the output of a script. */
export function output(stdout: OutputBuffer, stderr: OutputBuffer): Output {
  return { stdout: stdout.bytes(), stderr: stderr.bytes(), truncated: stdout.truncated || stderr.truncated }
}
