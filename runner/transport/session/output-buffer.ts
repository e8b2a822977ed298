import type { Output } from '../transport.js'

/** Collects at most `limit` bytes of a stream. Further bytes are dropped and set `truncated`. */
export class OutputBuffer {
  readonly #chunks: Buffer[] = []
  /** The remaining capacity. Negative once bytes have been dropped. */
  #remaining: number

  constructor(limit: number) {
    this.#remaining = limit
  }

  add(chunk: Buffer): void {
    // Copy the bytes, because a view would keep the whole network buffer alive.
    if (this.#remaining > 0) this.#chunks.push(Buffer.from(chunk.subarray(0, this.#remaining)))
    this.#remaining -= chunk.length
  }

  bytes(): Buffer {
    return this.#chunks.length === 1 ? this.#chunks[0]! : Buffer.concat(this.#chunks)
  }

  get truncated(): boolean {
    return this.#remaining < 0
  }
}

/** Combines the stdout and stderr buffers into a script's output. */
export function output(stdout: OutputBuffer, stderr: OutputBuffer): Output {
  return { stdout: stdout.bytes(), stderr: stderr.bytes(), truncated: stdout.truncated || stderr.truncated }
}
